import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { defineProtocol, effects } from "@lightcone/simulation";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Body } from "../message.ts";
import { host } from "./index.ts";

type Pass = { type: "Pass"; id: string };
const { reply, refuse, redirect, send, sync, choose, setTimer, cancelTimer } = effects<Pass, "later">();

/** A is the only server. It forgets to sync after a cas. */
const register = defineProtocol<number | null, Pass, "later">({
  name: "register",
  init: () => [null],
  durable: (value) => value,
  onRestart: (value) => [value],
  onRequest(value, { id, operation: o }, { self }) {
    if (self !== "A") return [value, redirect(id)];
    if (o.f === "read") return [value, reply(id, value)];
    if (o.f === "write") return [o.value, sync(), reply(id, null)];
    if (o.f === "cas") return value === o.from ? [o.to, reply(id, true)] : [value, reply(id, false)];
    if (o.f === "pass") return [value, send(o.to, { type: "Pass", id })];
    if (o.f === "wait") return [value, choose("wait", ["never", id], [0, 1])];
    return [value, refuse(id, "no")];
  },
  onChoice: {
    wait: (value, id) => [
      value,
      setTimer("later", { afterMs: 1 }, id),
      setTimer("later", { betweenMs: [50, 60] }, id),
      setTimer("later", { exponentialMs: 1 }, "never"),
      cancelTimer("later", "never"),
    ],
  },
  onTimer: { later: (value, { key }) => [value, reply(key, 7)] },
  onMessage: { Pass: (value, { id }, { self, from }) => [value, reply(id, { route: [from, self] })] },
});

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), "lightcone é "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function cluster(folder: string | null) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ids = ["n1", "n2", "n3"];
  const inputs = new Map(ids.map((id) => [id, new PassThrough()]));
  const replies = [] as Body[];
  const logs = [] as string[];
  const write = (message: { src: string; dest: string; body: Body }) => {
    const input = inputs.get(message.dest);
    if (input) setTimeout(() => input.write(`${JSON.stringify(message)}\r\n`), 1);
    else replies.push(message.body);
  };
  const log = (line: string) => void logs.push(line);
  for (const [dest, input] of inputs) {
    host(input, { protocol: register, folder, write, log }).catch((error) => log(error.message));
    write({ src: "c0", dest, body: { type: "init", msg_id: 0, node_id: dest, node_ids: ids } });
  }
  let count = 0;
  async function ask(body: Body, waitMs = 20) {
    write({ src: "c1", dest: "n2", body: { ...body, msg_id: ++count } });
    await vi.advanceTimersByTimeAsync(waitMs);
    return replies.find((each) => each.in_reply_to === count);
  }
  return { ask, logs, inputs };
}

const read = { type: "read", key: 0 };

test("a node follows redirects, and a restart keeps exactly the synced state", async () => {
  const folder = newFolder();
  const { ask } = cluster(folder);
  expect(await ask(read)).toMatchObject({ type: "error", code: 20 });
  expect(await ask({ type: "write", key: 0, value: 1 })).toEqual({ type: "write_ok", in_reply_to: 2 });
  expect(await ask({ type: "cas", key: 0, from: 5, to: 2 })).toMatchObject({ code: 22 });
  expect(await ask({ type: "cas", key: 0, from: 1, to: 2 })).toMatchObject({ type: "cas_ok" });
  expect(await ask({ type: "fly" })).toMatchObject({ code: 11 });
  expect(await cluster(folder).ask(read)).toMatchObject({ type: "read_ok", value: 1 });
});

test("a reply finds its client from any node", async () => {
  expect(await cluster(null).ask({ type: "pass", to: "C" })).toMatchObject({
    type: "pass_ok",
    route: ["A", "C"],
  });
});

test("choices follow their weights, and timers can be replaced and canceled", async () => {
  const { ask } = cluster(null);
  expect(await ask({ type: "wait" }, 45)).toBeUndefined();
  expect(await ask({ type: "wait" }, 70)).toMatchObject({ value: 7 });
});

test("a bad line is skipped, and a mistake of the protocol stops the node", async () => {
  const { ask, logs, inputs } = cluster(null);
  inputs.get("n1")!.write("null\nhello\n");
  await ask({ type: "pass", to: "Z" });
  expect(logs.join("\n")).toMatch(/ignores a line.*hello[^]*"Z"/);
  expect(await ask(read)).toBeUndefined();
});

test("a damaged file does not count as an empty disk", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, "n1.json"), "{");
  const { ask, logs } = cluster(folder);
  expect(await ask(read)).toBeUndefined();
  expect(logs.join("\n")).toContain("n1.json cannot be used");
});
