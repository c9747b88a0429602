// @module-tag deep
import { covered } from "@lightcone/config/covered";
import type { RoundAlgorithm } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { crashing, crashPatterns } from "../../src/flood-set/crash-patterns.ts";
import { earlyStoppingRounds, floodSetRounds, type Options } from "../../src/flood-set/index.ts";
import { optFloodSetRounds } from "../../src/flood-set/opt-flood-set.ts";
import { playRounds } from "../../src/shared/lock-step.ts";
import type { Mutant } from "../../src/shared/mutant.ts";
import { inputVectors } from "./crash-patterns.ts";
import { earlyStoppingMutants, floodSetMutants, optFloodSetMutants } from "./mutants.ts";

type Make<Inner, Content> = (options: Options) => RoundAlgorithm<Inner, Content>;

const names = ["A", "B", "C", "D", "E"];

/** The properties that were violated or reached in any run with these inputs and any crash pattern. */
function everyPattern<Inner, Content>(
  make: Make<Inner, Content>,
  { n, f, vectors }: { n: number; f: number; vectors: readonly (readonly number[])[] },
) {
  const cluster = names.slice(0, n);
  const patterns = crashPatterns(cluster, { f, rounds: f + 1 });
  const found = { violated: new Set<string>(), reached: new Set<string>() };
  for (const inputs of vectors) {
    const algorithm = make({ inputs, f });
    for (const pattern of patterns) {
      const { violated, reached } = playRounds(algorithm, cluster, crashing(pattern));
      violated.forEach((name) => found.violated.add(name));
      reached.forEach((name) => found.reached.add(name));
    }
  }
  covered({ states: vectors.length * patterns.length });
  return { violated: [...found.violated], reached: [...found.reached].sort() };
}

/** All inputs if that is fast enough, otherwise two of them. */
const scopes = [
  { n: 3, f: 1, vectors: inputVectors(3, [0, 1, 2]) },
  {
    n: 4,
    f: 2,
    vectors: inputVectors(4, [0, 1, 2]),
  },
];

describe("all crash patterns", () => {
  it("have the number that the formula gives", () => {
    expect(crashPatterns(["A", "B", "C"], { f: 1, rounds: 2 })).toHaveLength(1 + 3 * 2 * 4);
    expect(crashPatterns(["A", "B", "C", "D"], { f: 2, rounds: 3 })).toHaveLength(
      1 + 4 * (3 * 8) + 6 * (3 * 8) ** 2,
    );
  });

  it.each(scopes)("FloodSet holds: n = $n, f = $f", (scope) => {
    const { violated, reached } = everyPattern(floodSetRounds, scope);
    expect(violated).toEqual([]);
    expect(reached).toEqual(Object.keys(floodSetRounds({ inputs: [], f: 1 }).sometimes!).sort());
  });

  it.each(scopes)("OptFloodSet holds: n = $n, f = $f", (scope) => {
    const { violated, reached } = everyPattern(optFloodSetRounds, scope);
    expect(violated).toEqual([]);
    expect(reached).toEqual(Object.keys(optFloodSetRounds({ inputs: [], f: 1 }).sometimes!).sort());
  });

  it("early stopping holds, and some nodes decide one round earlier than others", () => {
    expect(everyPattern(earlyStoppingRounds, scopes[0]!).violated).toEqual([]);
    const { violated, reached } = everyPattern(earlyStoppingRounds, scopes[1]!);
    expect(violated).toEqual([]);
    expect(reached).toEqual(Object.keys(earlyStoppingRounds({ inputs: [], f: 1 }).sometimes!).sort());
  });

  it("f rounds suffice if all nodes but one may crash, because a single survivor cannot disagree", () => {
    const twoRounds = (options: Options) => floodSetRounds({ ...options, rounds: 2 });
    expect(everyPattern(twoRounds, { n: 3, f: 2, vectors: inputVectors(3, [0, 1]) }).violated).toEqual([]);
  });
});

describe("mutants are caught", () => {
  /** Whether some crash pattern makes the mutant violate `killedBy`. */
  function isKilled<Inner, Content>({ protocol, killedBy }: Mutant<Make<Inner, Content>>): boolean {
    const { n, f, vectors } = scopes[1]!;
    const cluster = names.slice(0, n);
    const algorithms = [[1, 1, 1, 1], ...vectors].map((inputs) => protocol({ inputs, f }));
    return crashPatterns(cluster, { f, rounds: f + 1 }).some((pattern) =>
      algorithms.some((algorithm) =>
        playRounds(algorithm, cluster, crashing(pattern)).violated.includes(killedBy),
      ),
    );
  }

  it.each(Object.entries(floodSetMutants))("FloodSet that %s", (_, mutant) => {
    expect(isKilled(mutant)).toBe(true);
  });

  it.each(Object.entries(optFloodSetMutants))("OptFloodSet that %s", (_, mutant) => {
    expect(isKilled(mutant)).toBe(true);
  });

  it.each(Object.entries(earlyStoppingMutants))("early stopping that %s", (_, mutant) => {
    expect(isKilled(mutant)).toBe(true);
  });
});
