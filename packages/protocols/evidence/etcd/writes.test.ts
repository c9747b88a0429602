/** Behavior that recordings of a real cluster have shown; see packages/tools/recorder/README.md. */
import {
  type Fault,
  partition,
  scripted,
  type ScriptLine,
  simulate,
  perfectClocks,
  constant,
  links,
  partiallySynchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { etcd, type Operation } from "../../src/etcd/index.ts";

const nodes = ["A", "B", "C"];
const model = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
  links: links({ latency: constant({ ms: 10 }), loss: 0 }),
});
const put: Operation = { f: "put", key: "x", value: 1 };
const get: Operation = { f: "get", key: "x", serializable: true };
const ask = (client: string, atMs: number, at: string, operation: Operation) => ({
  client,
  atMs,
  at,
  operation,
});

/** How each operation ended: "ok", "info", or the value that it read. */
function endings(lines: readonly ScriptLine[], patienceMs: number, faults: readonly Fault[] = []) {
  const workload = scripted(lines, { patienceMs, inTurn: true });
  const until = { timeMs: lines.at(-1)!.atMs + patienceMs + 100 };
  const { history, violations } = simulate(etcd(), { nodes, model, workload, faults, until, trace: false });
  expect(violations).toEqual([]);
  return history
    .filter(({ kind }) => kind !== "invoke")
    .map(({ kind, result }) => {
      const { found } = (result ?? {}) as { found?: { value: number } | null };
      return found === undefined ? kind : (found?.value ?? null);
    });
}

const cutOffA = (forMs: number) => [partition({ groups: [["A"], ["B", "C"]] }, { atMs: 0, forMs })];

it.each(nodes)("a serializable read at %s sees a write that this server has just answered", (node) => {
  for (const atMs of [3_000, 3_033, 3_066])
    expect(endings([ask("Ann", atMs, node, put), ask("Ann", atMs + 1, node, get)], 500)).toEqual(["ok", 1]);
});

it.each(nodes)("%s learns of a commit without waiting for the next heartbeat", (node) => {
  for (const atMs of [3_000, 3_033, 3_066])
    expect(endings([ask("Ann", atMs, "A", put), ask("Bob", atMs + 55, node, get)], 500)).toEqual(["ok", 1]);
});

it.each(nodes)("%s holds a write until the first leader is elected", (node) => {
  expect(endings([ask("Ann", 10, node, put)], 4_000)).toEqual(["ok"]);
});

it("a server drops a held write after 7 seconds", () => {
  const lines = [ask("Ann", 10, "A", put), ask("Bob", 9_000, "A", get)];
  expect(endings(lines, 8_000, cutOffA(6_500))).toEqual(["ok", 1]);
  expect(endings(lines, 8_000, cutOffA(7_500))).toEqual(["info", null]);
});

it("a server drops a held write when its client sends another request", () => {
  const lines = [ask("Ann", 10, "A", put), ask("Ann", 1_000, "A", get), ask("Bob", 5_000, "A", get)];
  expect(endings(lines, 500, cutOffA(3_000))).toEqual(["info", null, null]);
});

it.each(nodes)("a lease that %s has held is measured with the system clock", (node) => {
  const workload = scripted(
    [
      ask("Ann", 10, node, { f: "grant", ttlMs: 500 }),
      ask("Ann", 3_000, node, { f: "keep alive", lease: 1 }),
    ],
    { patienceMs: 2_900 },
  );
  const clocked = systemModel({ timing: model.timing, links: model.links, clocks: perfectClocks });
  const protocol = etcd({ leaseClock: "system", reads: "lease" });
  const { history } = simulate(protocol, { nodes, model: clocked, workload, until: { timeMs: 3_200 } });
  expect(history.filter(({ kind }) => kind === "ok").map(({ result }) => result)).toEqual([
    { revision: 1, lease: 1 },
    { error: "there is no lease 1" },
  ]);
});
