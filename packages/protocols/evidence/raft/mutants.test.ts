import { casRegister, checkLinearizability, explore } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { withPatientClients } from "../fixtures/patient-clients.ts";
import { linearizable, mutants, type Rules, type Scene, stage } from "../../src/raft/index.ts";

function explored(scene: Scene, killedBy: string, rules?: Rules) {
  const { protocol, options } = stage(scene, rules);
  const history = {
    [linearizable]: (seen: Parameters<typeof checkLinearizability>[1]) =>
      checkLinearizability(casRegister, seen).kind === "ok",
  };
  return explore(protocol, {
    ...withPatientClients(options),
    ...(killedBy === linearizable ? { history } : {}),
  });
}

/** The number of steps in the shortest counterexample. */
const lengths: Readonly<Record<string, number>> = {
  "a vote is not kept on disk": 12,
  "answers do not wait for the disk": 8,
  "the longer log wins, whatever its terms": 12,
  "an old entry is committed by counting (Figure 8)": 18,
  "conflicting entries are kept": 10,
  "an old message truncates the log": 11,
  "a follower commits more than the leader has shown it": 11,
  "a server votes twice": 6,
  "a leader does not step down": 7,
  "a follower applies what is not committed": 11,
  "a leader reads without asking whether it still is one": 14,
  "a new leader reads before an entry of its term is committed": 16,
  "a request that is repeated is performed again": 7,
  "a snapshot forgets who was answered": 13,
  "membership changes before an entry of the term is committed (2015)": 22,
};

describe.each(Object.entries(mutants))("when %s", (name, { rules, killedBy, scene }) => {
  it(`is caught: ${killedBy}`, () => {
    const found = counterexampleOf(explored(scene, killedBy, rules));
    expect(found).toMatchObject({ property: killedBy, steps: lengths[name] });
  });

  it("Raft itself keeps the property in that scene, in every order of events", { tags: "deep" }, () => {
    const { verdict, distinct } = explored(scene, killedBy);
    expect(verdict).toEqual({ kind: "ok" });
    covered({ states: distinct });
  });
});
