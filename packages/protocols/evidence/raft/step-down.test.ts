import { isolate, simulate, synchronous, systemModel, lossy } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { raft } from "../../src/raft/index.ts";

it("a leader that steps down within its term keeps its vote of that term", () => {
  const model = systemModel({ timing: synchronous({ deltaMs: 10 }), links: lossy({ probability: 0 }) });
  // With PreVote, the isolated server never begins another term.
  const nodesAt = (timeMs: number, faults = []) => {
    const run = simulate(raft({ checkQuorum: true, preVote: true }), {
      nodes: 3,
      model,
      faults,
      until: { timeMs },
    });
    return run.worldAt(run.metrics.events - 1).nodes;
  };
  const { id, state } = nodesAt(1_000).find((node) => node.state.role === "leader");
  const later = nodesAt(2_000, [isolate(id, { atMs: 1_000 })]).find((node) => node.id === id).state;
  expect(later).toMatchObject({ leading: null, term: state.term, votedFor: id });
});
