import { explore } from "@lightcone/checkers";
import { covered } from "@lightcone/config/covered";
import { asynchronous, systemModel } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { lamport, vector } from "../../src/logical-clocks/index.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { lamportMutants, vectorMutants } from "./mutants.ts";

const everything = { nodes: 3, model: systemModel({ timing: asynchronous() }) };

describe("logical clocks, explored: three nodes, each of which acts twice", () => {
  it("Lamport clocks satisfy the clock condition", () => {
    const { verdict, unreached, distinct, generated } = explore(lamport({ acts: 2 }), everything);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, generated }).toEqual({ distinct: 159_216, generated: 533_146 });
    covered({ states: distinct });
  });

  it("vector clocks grow with every event and every message", { tags: "deep" }, () => {
    const { verdict, unreached, distinct, generated } = explore(vector({ acts: 2 }), everything);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, generated }).toEqual({ distinct: 280_849, generated: 756_337 });
    covered({ states: distinct });
  });

  it.each(Object.entries(lamportMutants({ acts: 2 })))("catches a Lamport mutant: %s", (_, mutant) => {
    expect(counterexampleOf(explore(mutant.protocol, everything)).property).toBe(mutant.killedBy);
  });

  it.each(Object.entries(vectorMutants({ acts: 2 })))("catches a vector mutant: %s", (_, mutant) => {
    expect(counterexampleOf(explore(mutant.protocol, everything)).property).toBe(mutant.killedBy);
  });
});
