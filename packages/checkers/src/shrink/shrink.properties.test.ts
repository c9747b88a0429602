import { covered, deep } from "@lightcone/config/covered";
import { type Run, selfCheck } from "@lightcone/simulation";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { counterRun, isNoCounter, isNoRegister, leaderRun, registerRun } from "./fixtures/failing-runs.ts";
import { shrink, type ShrinkOptions } from "./shrink.ts";

type Case = {
  readonly run: Run;
  readonly predicate: ((run: Run) => boolean) | null;
  /** The predicate describes no bug, so the size of the result means nothing. */
  readonly isArbitrary?: true;
};
type Small = ReturnType<typeof shrink<unknown>>;

const cases = {
  "a register": (seed: number) => ({ run: registerRun(seed), predicate: isNoRegister }),
  "a register over bad links": (seed: number) => ({
    run: registerRun(seed, { loss: 0.05, duplication: 0.05 }),
    predicate: isNoRegister,
  }),
  leaders: (seed: number) => ({ run: leaderRun(seed), predicate: null }),
  "a counter": (seed: number) => ({ run: counterRun(seed), predicate: isNoCounter }),
  "anything at all": (seed: number) => ({
    run: counterRun(seed),
    predicate: ({ fingerprint }: Run) => /[05af]$/.test(fingerprint),
    isArbitrary: true,
  }),
} satisfies Record<string, (seed: number) => Case>;

const fails = ({ run, predicate }: Case) => (predicate ? predicate(run) : run.violations.length > 0);
const small = ({ run, predicate }: Case, options: ShrinkOptions<unknown> = {}) =>
  shrink(run, predicate, options);
const numRuns = deep(3, 60);

/** All tests use the same runs, so each run is shrunk only once. */
const shrunk = new Map<string, Small>();

/** Checks an assertion on random failing runs. */
async function ofFailingRuns(
  assertion: (failing: Case, smallest: () => Small, other: number) => void,
): Promise<void> {
  const names = Object.keys(cases) as (keyof typeof cases)[];
  await fc.assert(
    fc.property(
      fc.constantFrom(...names),
      fc.nat({ max: 9_999 }),
      fc.nat({ max: deep(20, 60) }),
      (name, seed, other) => {
        const each = cases[name](seed);
        fc.pre(fails(each));
        const key = `${name} ${seed}`;
        const smallest = () => {
          const found = shrunk.get(key) ?? small(each);
          shrunk.set(key, found);
          return found;
        };
        assertion(each, smallest, other);
      },
    ),
    { numRuns },
  );
  covered({ seeds: numRuns });
}

describe("a shrunk run", () => {
  it("Z2 fails in the same way, and is the replay of its options", async () => {
    await ofFailingRuns((each, smallest) => {
      const { run } = smallest();
      expect(fails({ run, predicate: each.predicate })).toBe(true);
      expect(run.violations[0]?.property).toBe(each.predicate ? undefined : each.run.violations[0]!.property);
      expect(selfCheck(run)).toBeNull();
    });
  });

  it("Z3 is never larger in any respect, except for faults that replace chance", async () => {
    const left = { faults: 0, operations: 0, nodes: 0, runs: 0 };
    await ofFailingRuns((each, smallest) => {
      const { before, after, complete } = smallest();
      for (const part of ["chance", "nodes", "clients", "operations", "events", "untilMs"] as const)
        expect(after[part], part).toBeLessThanOrEqual(before[part]);
      if (after.chance === before.chance) expect(after.faults).toBeLessThanOrEqual(before.faults);
      expect(complete).toBe(true);
      if (each.isArbitrary) return;
      left.runs++;
      left.nodes += after.nodes;
      left.faults += after.faults;
      left.operations += after.operations;
    });
    // For most runs, the minimum is two nodes, one fault, and two or three operations.
    expect(left.nodes / left.runs).toBeLessThanOrEqual(2);
    expect(left.faults / left.runs).toBeLessThan(1.5);
    expect(left.operations / left.runs).toBeLessThan(3);
  });

  it("Z7 cannot be shrunk further", async () => {
    await ofFailingRuns((each, smallest) => {
      const first = smallest();
      const second = shrink(first.run, each.predicate);
      expect([second.kept, second.after, second.run.fingerprint]).toEqual([
        0,
        first.after,
        first.run.fingerprint,
      ]);
    });
  });

  it("Z8 is the same every time", { tags: "deep" }, async () => {
    await ofFailingRuns((each, smallest) => {
      const first = smallest();
      const second = small(each);
      expect(second.run.fingerprint).toBe(first.run.fingerprint);
      expect([second.story, second.tried, second.removed]).toEqual([first.story, first.tried, first.removed]);
    });
  });

  it("Z9 is the smallest run so far if the search is limited", async () => {
    await ofFailingRuns((each, _, other) => {
      const limit = other + 1;
      const progress: number[] = [];
      const limited = small(each, { limit, onProgress: ({ tried }) => void progress.push(tried) });
      expect(limited.tried).toBeLessThanOrEqual(limit);
      expect(progress).toEqual(Array.from({ length: limited.tried }, (_, i) => i + 1));
      expect(fails({ run: limited.run, predicate: each.predicate })).toBe(true);
      const stopped = small(each, { onProgress: ({ tried }) => tried === limit });
      expect(stopped.run.fingerprint).toBe(limited.run.fingerprint);
      expect([stopped.complete, stopped.tried]).toEqual([limited.complete, limited.tried]);
    });
  });
});
