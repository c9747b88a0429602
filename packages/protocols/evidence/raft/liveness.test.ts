import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { howardAndAbraham, leaderChanges } from "../../src/raft/missing-links.ts";
import { hasStableLeader, shapes, withATriangle } from "./missing-links.ts";

const seeds = [1, 2];
const changes = (options: object) =>
  seeds.map((seed) => leaderChanges(howardAndAbraham, options, { seed, fromMs: 5_000, forMs: 5_000 }));

describe("five servers, some of which cannot reach one another", () => {
  it("have no stable leader, though a majority is fully connected", () => {
    expect(Math.min(...changes({}).map(Number))).toBeGreaterThan(4);
    covered({ seeds: seeds.length });
  });

  it("thesis, §9.6, §4.2.3: have one with PreVote, and also if servers refuse to vote while they hear from a leader", () => {
    expect(changes({ preVote: true })).toEqual([0, 0]);
    expect(changes({ checkQuorum: true })).toEqual([0, 0]);
    covered({ seeds: 2 * seeds.length });
  });

  it("have one on each of the 636 graphs with a triangle, with PreVote and CheckQuorum", () => {
    expect(withATriangle).toHaveLength(636);
    const kinds = shapes(withATriangle);
    expect(kinds.reduce((sum, [, count]) => sum + count, 0)).toBe(636);
    expect(kinds).toHaveLength(20); // a claim tries one graph of each
    const graphs = deep([howardAndAbraham], withATriangle);
    const options = { preVote: true, checkQuorum: true };
    expect(graphs.filter((graph, seed) => !hasStableLeader(graph, options, seed))).toEqual([]);
    covered({ seeds: graphs.length });
  });
});
