import { expect } from "vitest";

export const named = (name, comparisons) => comparisons.map((comparison) => ({ name, ...comparison }));

export function expectSameBugs(comparisons, least) {
  const lost = comparisons.filter(({ problem }) => problem !== null);
  expect(lost.map(({ name, finding, problem }) => `${name}, “${finding.check}”: ${problem}`)).toEqual([]);
  expect(comparisons.length, "the number of compared failures").toBeGreaterThanOrEqual(least);
}
