/** Divides the one budget of a check among the searches. It counts events, so that every machine gives the same verdict. */
import type { Scenarios } from "@lightcone/simulation/parts";
import { listUnusualPicks } from "./scenarios/picks.ts";

/** The most events of a check. */
const BUDGET = 160_000;

/** A play is traced and searched for moves, so each of its events counts this many times. */
const COST_OF_PLAYS = 2;

/** No search gets what another has left, so that the number of plays never changes the number of scenarios. */
const SHARES = {
  withScenarios: { plays: 0.25, longDelays: 0.15, otherSeeds: 0, scenarios: 0.6 },
  without: { plays: 0.65, longDelays: 0.15, otherSeeds: 0.2, scenarios: 0 },
};

/** Once a check has failed, the verdict is known, and the other checks are worth only a short wait. */
const AFTER_FAILURE = { plays: 0.25, scenarios: 0.03 };

/** An answer may use this many times the solution's events for its scenarios. A small scene counts as one with `least`. */
const ALLOWANCE = { factor: 8, least: 30_000 };

/** The most events for an answer's scenarios, if the solution has had `effort`. */
export const measureAllowance = (effort: number): number =>
  ALLOWANCE.factor * Math.max(ALLOWANCE.least, effort);

/** The events that each search may simulate. */
export type Budget = Readonly<Record<keyof typeof SHARES.without, number>> & {
  readonly afterFailure: typeof AFTER_FAILURE;
};

/** @param effort the share of the usual budget */
export function divideBudget(scenarios: Scenarios | undefined, effort: number): Budget {
  const shares = scenarios === undefined ? SHARES.without : SHARES.withScenarios;
  const inPlays = BUDGET / COST_OF_PLAYS;
  return {
    // A shorter search might not reach each attack that the author has listed.
    plays: inPlays * shares.plays * Math.max(1, effort),
    // A longer search could find that the solution breaks another check, and so change the baseline.
    longDelays: inPlays * shares.longDelays * Math.min(1, effort),
    otherSeeds: inPlays * shares.otherSeeds * effort,
    scenarios: BUDGET * shares.scenarios * effort * (scenarios ? measureVariety(scenarios) : 0),
    afterFailure: { plays: inPlays * AFTER_FAILURE.plays, scenarios: BUDGET * AFTER_FAILURE.scenarios },
  };
}

/** This many customers with three faults get the whole share. Services that act on their own count as such a crowd. */
const FULL_CROWD = 30;

/** Few customers, faults and choices allow few different scenarios. */
function measureVariety(scenarios: Scenarios): number {
  const { customers = FULL_CROWD, lose, delay, pause, crash, clocks, faults = Infinity } = scenarios.limits;
  const perKind = [lose, delay, pause, crash].map((limit) => (limit ? (limit.times ?? Infinity) : 0));
  const mostFaults = Math.min(
    3,
    faults,
    perKind.reduce((sum, times) => sum + times),
  );
  const doublings = customers.toString(2).length;
  const choices = Math.min(2, listUnusualPicks(scenarios).length / 2 + (clocks ? 1 : 0));
  return Math.min(1, (doublings * (1 + mostFaults + choices)) / 20);
}
