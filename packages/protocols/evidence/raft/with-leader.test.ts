import { perfectClocks, simulate, steady } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { raft, withLeader } from "../../src/raft/index.ts";

const setting = { nodes: 3, model: steady({ latencyMs: 10 }), until: { timeMs: 500 } };

test.each([
  [1, "A"],
  [3, "B"],
  [4, "A"],
  [5, "E"],
])("of %i servers, %s commits a write without an election", (nodes, leader) => {
  const requests = [{ client: "Ann", atMs: 1, at: "A", operation: { f: "write", value: "x" } }];
  const run = simulate(withLeader(raft(), leader), { ...setting, nodes, requests });
  expect(run.end.nodes.slice(0, nodes).map(({ state }) => state)).toMatchObject(
    Array.from({ length: nodes }, () => ({ term: 1, leader, machine: "x" })),
  );
});

test("the first leader gets a lease", () => {
  const model = steady({ latencyMs: 10, clocks: perfectClocks });
  const run = simulate(withLeader(raft({ reads: "lease" }), "A"), {
    ...setting,
    model,
    until: { timeMs: 30 },
  });
  expect(run.end.nodes[0].state.leading.heldUntil).toBe(150);
});

test("a leader that is not a voter is refused", () => {
  const protocol = withLeader(raft({ voters: ["A", "B"] }), "C");
  expect(() => protocol.init({ self: "A", cluster: ["A", "B", "C"] })).toThrow("Choose a voter: A, B.");
});
