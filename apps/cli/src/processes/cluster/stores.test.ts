import { expect, test } from "vitest";
import { randomOf } from "../random.ts";
import { startServices } from "./stores.ts";

const service = (name: string) => startServices(randomOf(1, "test")).get(name)!;

test.each([
  ["lin-kv", []],
  ["seq-kv", ["stale"]],
  ["lww-kv", ["backward", "misses its own write", "stale", "y before x"]],
])("%s shows the anomalies %j, and converges", (name, expected) => {
  const store = service(name);
  const read = (client: string, key: string) => Number(store(client, { type: "read", key })["value"] ?? 0);
  const seen = new Set<string>();
  for (let value = 1; value <= 200; value++) {
    for (const key of "xy") store("writer", { type: "write", key, value });
    const y = read("reader", "y");
    const x = read("reader", "x");
    if (y < value) seen.add("stale");
    if (x < y) seen.add("y before x");
    if (read("reader", "x") < x) seen.add("backward");
    if (read("writer", "x") < value) seen.add("misses its own write");
  }
  expect([...seen].sort()).toEqual(expected);
  expect(Array.from({ length: 50 }, () => read("reader", "y")).slice(-10)).toEqual(Array(10).fill(200));
});

test("seq-kv loses no compare-and-set, and a write brings its client up to date", () => {
  const store = service("seq-kv");
  let added = 0;
  for (let i = 0; i < 300; i++) {
    const from = Number(store(`n${i % 3}`, { type: "read", key: "sum" })["value"] ?? 0);
    const { type } = store(`n${i % 3}`, {
      type: "cas",
      key: "sum",
      from,
      to: from + 1,
      create_if_not_exists: true,
    });
    if (type === "cas_ok") added++;
  }
  store("late", { type: "write", key: "other", value: 1 });
  expect(store("late", { type: "read", key: "sum" })["value"]).toBe(added);
  expect(added).toBeGreaterThan(50);
});

test("keys and values are compared as JSON", () => {
  const store = service("lin-kv");
  const ab = { a: 1, b: 2 };
  const ba = { b: 2, a: 1 };
  expect(store("n", { type: "cas", key: ab, from: 1, to: 2 })["code"]).toBe(20);
  store("n", { type: "write", key: ab, value: ab });
  expect(store("n", { type: "cas", key: ba, from: ba, to: 1 }).type).toBe("cas_ok");
  expect(store("n", { type: "cas", key: ba, from: "1", to: 2 })["code"]).toBe(22);
});

test("lin-tso counts from 0", () => {
  const oracle = service("lin-tso");
  expect(["a", "b"].map((client) => oracle(client, { type: "ts" })["ts"])).toEqual([0, 1]);
});
