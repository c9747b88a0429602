import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { algorithm1Rounds } from "../../src/dls/algorithm-1.ts";
import { always, type Value } from "../../src/dls/consensus.ts";
import { boundOf } from "../../src/dls/phases.ts";
import { roundsToDecide, worldsAfter } from "./every-loss.ts";
import { algorithm1Mutants } from "./mutants.ts";

const cluster = ["A", "B", "C"];
const everyInput: readonly (readonly Value[])[] = [
  [0, 0, 1],
  [0, 1, 0],
  [1, 0, 0],
  [1, 1, 0],
  [1, 0, 1],
  [0, 1, 1],
  [0, 0, 0],
  [1, 1, 1],
];

/** The properties that are violated in some world after this many rounds, if any message may be lost. */
function brokenAfter(rounds: number, make: typeof algorithm1Rounds, inputs: readonly Value[]) {
  const worlds = worldsAfter(make({ inputs, t: 1 }), cluster, rounds);
  covered({ states: worlds.length });
  return Object.entries(always)
    .filter(([, holds]) => !worlds.every((world) => holds(world)))
    .map(([name]) => name);
}

describe("Algorithm 1 with three nodes, with any losses", () => {
  it.each(deep(everyInput.slice(5), everyInput))("is safe for %i %i %i", (...inputs) => {
    expect(brokenAfter(deep(8, 20), algorithm1Rounds, inputs)).toEqual([]);
  });

  it("decides within 4(N + 1) rounds of GST, in any phase, even if one node omits messages from then on", () => {
    const algorithm = algorithm1Rounds({ inputs: [0, 1, 1], t: 1 });
    const atMost = boundOf(4, 3);
    const latest = (lossyRounds: number) => {
      const worlds = worldsAfter(algorithm, cluster, lossyRounds);
      covered({ states: worlds.length });
      return [[], ["A"], ["B"], ["C"]].map((faulty) => roundsToDecide(algorithm, worlds, { faulty, atMost }));
    };
    // B owns the next phase. A, which owned the last one, must wait for its turn. A faulty C does not speed this up.
    expect(latest(4)).toEqual([11, 7, 11, 15]);
    expect(deep([5, 6], [5, 6, 7, 8, 9, 10, 11, 12]).map((rounds) => Math.max(...latest(rounds)))).toEqual(
      deep([14, 13], [14, 13, 12, 15, 14, 13, 12, 15]),
    );
  });

  it.each(
    Object.entries(algorithm1Mutants).filter(([, { killedBy }]) => Object.keys(always).includes(killedBy)),
  )("catches one that %s", (_, { protocol, killedBy }) => {
    const inputs = everyInput.slice(5);
    expect(inputs.flatMap((some) => brokenAfter(8, protocol, some))).toContain(killedBy);
  });
});
