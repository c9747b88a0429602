/**
 * Counts what a test covers: the seeds that it simulates and the states that it explores. Each run ends with the totals,
 * which reveal a suite that silently tests nothing.
 */
import { TestRunner } from "vitest";

export type Covered = { readonly seeds: number; readonly states: number };

declare module "vitest" {
  interface TaskMeta {
    covered?: Covered;
  }
}

/**
 * Adds seeds and states to the counts of the running test.
 *
 * @throws {Error} outside a test, because each count belongs to a test.
 */
export function covered({ seeds = 0, states = 0 }: Partial<Covered>): void {
  const test = TestRunner.getCurrentTest();
  if (!test)
    throw new Error("covered() was called outside a test: call it inside test(...), after the assertion");
  // Vitest passes `meta` from its workers to covered-reporter.ts.
  const before = test.meta.covered ?? { seeds: 0, states: 0 };
  test.meta.covered = { seeds: before.seeds + seeds, states: before.states + states };
}

/** `full` in a deep run (`npm run test:full`, which sets LIGHTCONE_DEEP), `normal` otherwise. */
export function deep<T>(normal: T, full: T): T {
  return process.env["LIGHTCONE_DEEP"] ? full : normal;
}
