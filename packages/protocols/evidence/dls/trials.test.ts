import { covered, deep } from "@lightcone/config/covered";
import {
  partiallySynchronous,
  pause,
  type RoundAlgorithm,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { termination } from "../../src/dls/consensus.ts";
import {
  algorithm1,
  algorithm1Rounds,
  algorithm2Rounds,
  algorithm3Rounds,
  type Options,
} from "../../src/dls/index.ts";
import type { Mutant } from "../../src/shared/mutant.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { forger } from "./forger.ts";
import { algorithm1Mutants, algorithm2Mutants, algorithm3Mutants } from "./mutants.ts";
import { traitor } from "./traitors.ts";
import { type Deciding, type Liar, runTrial } from "./trial.ts";
import { crashTrials, signedTrials, unsignedTrials } from "./trials.ts";

type Make<Inner, Content> = (options: Options) => RoundAlgorithm<Inner, Content>;

const seedsFrom = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i);

/** All violations and decisions in runs with random inputs, losses and GST, and with t faulty nodes. */
function broken<Inner extends Deciding, Content>(
  make: Make<Inner, Content>,
  liar: Liar<Inner, Content> | null,
  size: { readonly n: number; readonly t: number; readonly roundsInPhase: number },
  seeds: readonly number[],
) {
  const runs = seeds.map((seed) => runTrial(make, liar, { seed, ...size }));
  covered({ seeds: seeds.length });
  const decided = new Set(runs.flatMap(({ decisions }) => decisions));
  return { violated: [...new Set(runs.flatMap(({ violated }) => violated))], decided: [...decided].sort() };
}

const fine = { violated: [], decided: [0, 1] };
const three = { n: 3, t: 1, roundsInPhase: 4 };
const four = { n: 4, t: 1, roundsInPhase: 4 };
const fourSlowly = { n: 4, t: 1, roundsInPhase: 6 };
const liar2: Liar<never, never> = (options, face) => traitor(algorithm2Rounds, options, face) as never;
const liar3: Liar<never, never> = (options, face) => traitor(algorithm3Rounds, options, face) as never;

describe("consensus by the bound after GST, seed by seed", () => {
  it("Algorithm 1, if some nodes omit messages", () => {
    expect(broken(algorithm1Rounds, null, three, seedsFrom(1, deep(30, 600)))).toEqual(fine);
    expect(broken(algorithm1Rounds, null, { ...three, n: 5, t: 2 }, seedsFrom(1, deep(12, 120)))).toEqual(
      fine,
    );
  });

  it("Algorithm 2, if some nodes lie or forge", () => {
    expect(broken(algorithm2Rounds, liar2 as never, four, seedsFrom(1, deep(10, 400)))).toEqual(fine);
    expect(broken(algorithm2Rounds, forger, four, seedsFrom(1, deep(10, 400)))).toEqual(fine);
    expect(
      broken(algorithm2Rounds, liar2 as never, { ...four, n: 7, t: 2 }, seedsFrom(1, deep(6, 60))),
    ).toEqual(fine);
  });

  it("Algorithm 3, if some nodes lie", () => {
    expect(broken(algorithm3Rounds, liar3 as never, fourSlowly, seedsFrom(1, deep(4, 120)))).toEqual(fine);
  });
});

/** The first seeds for mutants that few seeds detect. */
const rare: Readonly<Record<string, number>> = {
  "decides when only t + 1 have locked": 13_641,
  "trusts one node that calls a value proper": 13,
  "believes a lock that its owner has not signed": 124,
  "locks what the owner says, whoever accepts it": 38,
};

describe("mutants are killed", () => {
  const isKilled = <Inner extends Deciding, Content>(
    name: string,
    { protocol, killedBy }: Mutant<Make<Inner, Content>>,
    liar: Liar<Inner, Content> | null,
    size: typeof three,
  ) =>
    seedsFrom(rare[name] ?? 1, 60).some((seed) =>
      broken(protocol, liar, size, [seed]).violated.includes(killedBy),
    );

  it.each(Object.entries(algorithm1Mutants))("Algorithm 1 that %s", (name, mutant) => {
    expect(isKilled(name, mutant, null, three)).toBe(true);
  });

  it.each(Object.entries(algorithm2Mutants))("Algorithm 2 that %s", (name, mutant) => {
    const liar = name.startsWith("believes") ? forger : (liar2 as never);
    expect(isKilled(name, mutant, liar, four)).toBe(true);
  });

  it.each(Object.entries(algorithm3Mutants))("Algorithm 3 that %s", (name, mutant) => {
    expect(isKilled(name, mutant, liar3 as never, fourSlowly)).toBe(true);
  });
});

describe("on the simulator, in random trials", () => {
  it("Algorithm 1, if nodes pause and crash", () => {
    const count = deep(10, 10_000);
    expect(firstFailure(crashTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it.each([signedTrials, unsignedTrials])("$name, if some nodes lie", (trials) => {
    const count = deep(6, 400);
    expect(firstFailure(trials, { count })).toBeNull();
    covered({ seeds: count });
  });
});

it("a node that has paused stays behind the others, unless its clock determines the round", () => {
  const violated = (byClock: boolean) =>
    simulate(algorithm1({ inputs: [0, 1, 1], t: 1, gstMs: 400, phases: 8, byClock }), {
      nodes: 3,
      model: systemModel({ timing: partiallySynchronous({ gstMs: 400, deltaMs: 50 }) }),
      faults: [pause("A", { atMs: 10, forMs: 370 })],
    }).violations.map(({ property }) => property);
  expect(violated(false)).toEqual([termination]);
  expect(violated(true)).toEqual([]);
});
