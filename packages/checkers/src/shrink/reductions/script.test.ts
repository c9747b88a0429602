import {
  asynchronous,
  closedLoop,
  constant,
  defineProtocol,
  drop,
  effects,
  links,
  lossy,
  scripted,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { scriptOf } from "@lightcone/simulation/parts";
import { expect, it } from "vitest";
import { backupReads } from "../fixtures/backup-reads.ts";
import { isNoRegister } from "../fixtures/failing-runs.ts";
import { shrink } from "../shrink.ts";

it("Z13 only the needed lines of a handwritten script are kept", () => {
  const read = (client: string, atMs: number, at: string) => ({ client, atMs, at, operation: { f: "read" } });
  const write = (client: string, atMs: number, value: number) => ({
    client,
    atMs,
    at: "A",
    operation: { f: "write", value },
  });
  const run = simulate(backupReads, {
    nodes: 3,
    model: systemModel({
      timing: asynchronous(),
      links: links({ ...lossy({ probability: 0 }), latency: constant({ ms: 1 }) }),
    }),
    workload: scripted([read("Ann", 5, "A"), write("Ann", 10, 1), write("Ann", 20, 2), read("Bob", 30, "B")]),
    faults: [drop("A", "B", { nth: 2 })], // the second write
  });
  const { run: small } = shrink(run, isNoRegister);
  expect(scriptOf(small.options.workload!)!.lines.map(({ operation }) => operation)).toEqual([
    { f: "write", value: 2 },
    { f: "read" },
  ]);
});

it("operations are removed even if a redirect has moved the client to another node", () => {
  const { reply, redirect } = effects<never>();
  const counting = defineProtocol<number>({
    name: "counting",
    init: () => [0],
    onMessage: {},
    onTimer: {},
    onRequest(count, { id }, { self }) {
      if (self === "A") return [count + 1, reply(id, count + 1)];
      return [1, count === 0 ? redirect(id, "A") : reply(id, 0)];
    },
  });
  const run = simulate(counting, {
    nodes: 2,
    model: systemModel({ timing: asynchronous() }),
    workload: closedLoop({ clients: 1, operations: 20, at: "B", mix: [{ operation: { f: "add" } }] }),
  });
  const { after } = shrink(run, ({ history }) => history.some(({ result }) => result === 5));
  expect(after.operations).toBe(5);
});
