import { explore } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { standardRules } from "../../src/raft/index.ts";
import { leaderCompleteness, oneVote } from "../../src/raft/properties.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { committing, oneCrash, type Scope } from "./one-crash.ts";
import { symmetry } from "./symmetry.ts";

const explored = (scope: Scope, rules = standardRules) => {
  const exploration = explore(committing(scope, rules), { ...oneCrash(scope), symmetry, partialOrder: true });
  covered({ states: exploration.distinct });
  return exploration;
};

const oneElection = { nodes: 5, terms: 1, elections: 1, restarts: true };
const failover = { nodes: 5, terms: 2, elections: 2, restarts: false, isFailover: true };

describe("five servers with a log and one crash, under symmetry and partial-order reduction", () => {
  it.each([
    ["one election, and the crashed server restarts", oneElection, 2_335],
    ["the leader crashes, and another server is elected", failover, 21_655],
  ])("commit an entry and keep all properties: %s", { tags: "deep" }, (_, scope, states) => {
    expect(explored(scope)).toMatchObject({
      verdict: { kind: "ok" },
      complete: true,
      unreached: [],
      distinct: states,
    });
  });

  it("are caught if they vote twice", { tags: "deep" }, () => {
    const scope = { ...oneElection, elections: 2, restarts: false };
    expect(counterexampleOf(explored(scope, { ...standardRules, mayVote: () => true })).property).toBe(
      oneVote,
    );
  });

  it("are caught if they elect a server whose log is behind", { tags: "deep" }, () => {
    const found = counterexampleOf(explored(failover, { ...standardRules, isUpToDate: () => true }));
    expect(found.property).toBe(leaderCompleteness);
  });
});
