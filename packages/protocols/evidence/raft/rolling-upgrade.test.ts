import {
  clog,
  constant,
  crash,
  crashRecovery,
  links,
  partiallySynchronous,
  restart,
  scripted,
  simulate,
  type SimulateOptions,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { raft } from "../../src/raft/index.ts";

const next = raft({ preVote: true });
const { PreVote: _, PreVoteReply: __, ...withoutPreVote } = raft().onMessage;
/** A release that does not know PreVote yet. */
const old = { ...raft(), onMessage: withoutPreVote };

/** B leads and writes x with C alone, because A is slow. Then B crashes for good. */
const withoutB = (more: Partial<SimulateOptions>, faults: SimulateOptions["faults"] = []) => {
  const run = simulate(next, {
    nodes: 3,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
      links: links({ latency: constant({ ms: 10 }), loss: 0 }),
      failures: crashRecovery({ f: 2 }),
    }),
    workload: scripted([{ client: "Ann", atMs: 1_000, at: "B", operation: { f: "write", value: "x" } }]),
    faults: [clog("B", "A", { atMs: 1_000, forMs: 45 }), crash("B", { atMs: 1_045 }), ...faults],
    seed: 1,
    until: { timeMs: 10_000 },
    ...more,
  });
  expect(run.violations).toEqual([]);
  expect(run.history.at(-1)).toMatchObject({ client: "Ann", kind: "ok" });
  const { nodes } = run.worldAt(run.metrics.events - 1);
  return nodes.filter(({ up, state }) => up && state?.leading).map(({ id }) => id);
};

describe("a rolling upgrade of Raft", () => {
  it("stalls if the only other server does not answer PreVote: the server with the longer log gets no reply, and the other must not lead", () => {
    expect(withoutB({})).toEqual(["C"]);
    expect(withoutB({ versions: { A: old } })).toEqual([]);
  });

  it("continues once the old server restarts with the new version", () => {
    const upgrade = [crash("A", { atMs: 5_000 }), restart("A", { atMs: 5_100 })];
    expect(withoutB({ versions: { A: [old, next] } }, upgrade)).toEqual(["C"]);
  });
});
