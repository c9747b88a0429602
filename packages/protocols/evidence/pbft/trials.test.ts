import { covered, deep } from "@lightcone/config/covered";
import {
  constant,
  crash,
  crashRecovery,
  executionOf,
  links,
  partiallySynchronous,
  restart,
  type SimulateOptions,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { pbftClients } from "../../src/pbft/client.ts";
import { pbft } from "../../src/pbft/pbft.ts";
import { diskTrials, trials } from "./trials.ts";

it("PBFT satisfies its properties in random trials", () => {
  const count = deep(10, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("PBFT satisfies its properties in random trials if replicas restart with their disks", () => {
  const count = deep(12, 500);
  expect(firstFailure(diskTrials, { count })).toBeNull();
  covered({ seeds: count });
});

const answers = (f: number, more: Partial<SimulateOptions>, options = {}) =>
  simulate(pbft({ f, ...options }), {
    nodes: 3 * f + 1,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
      failures: crashRecovery({ f: 1 }),
      links: links({ latency: constant({ ms: 10 }), loss: 0 }),
    }),
    workload: pbftClients({ clients: 1, operations: 3, f, operation: (n) => ({ f: "write", value: n }) }),
    ...more,
  });

const told = ({ history }: ReturnType<typeof answers>) => history.filter(({ kind }) => kind === "ok").length;

it("a single replica answers its clients", () => {
  expect(told(answers(0, {}))).toBe(3);
});

it.each([
  ["that does not know what it has signed signs nothing more", false],
  ["with its votes on disk votes again", true],
])("a restarted replica %s", (_, writesFirst) => {
  const faults = [crash("B", { atMs: 20 }), restart("B", { atMs: 30 })];
  const run = answers(1, { faults }, { writesFirst });
  expect(told(run)).toBe(3);
  const { envelopes, events, nodes } = executionOf(run);
  expect(envelopes.some(({ from }) => nodes[from] === "B")).toBe(writesFirst);
  const votes = envelopes.filter(({ from }) => nodes[from] !== "c1");
  expect(votes.every(({ sentBy }) => events[sentBy]!.kind === "sync")).toBe(writesFirst);
});

it("a replica repeats its old votes even if it wants another view", () => {
  const vote = { by: "D", value: { view: 0, seq: 1, digest: "x", phase: "commit" as const } };
  const context = { self: "D", from: "A", peers: ["A", "B", "C"], cluster: ["A", "B", "C", "D"] };
  const signing = { ...context, sign: (value: unknown) => ({ by: "D", value }) } as never;
  const { init, onMessage, onTimer } = pbft({ resendMs: 100 });
  const [begun] = init(signing);
  const slot = { proposal: null, prepares: [], commits: [vote], stage: "begun" as const };
  const [changing] = onTimer.patience({ ...begun, log: { 1: slot } }, signing);
  const status = { type: "Status", view: 0, isChanging: false, stable: 0, committed: [] } as const;
  const [, ...said] = onMessage.Status(changing, status, signing);
  expect(said).toEqual([{ type: "send", to: "A", message: { type: "Commit", vote } }]);
});

it.each([3_979, 8_188])(
  "a backup that has executed everything still wants another view if others cannot commit in this one: seed %i",
  (from) => {
    expect(firstFailure(trials, { from, count: 1 })).toBeNull();
    covered({ seeds: 1 });
  },
);
