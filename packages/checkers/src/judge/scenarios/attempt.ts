/** Runs one seed until it has a verdict, or until waiting for one would take too many events. */
import type { Played } from "./deadlines.ts";
import { withLongRecovery } from "./long-recovery.ts";
import { type Problem, problemIn, type Rules } from "./problem.ts";
import { type Trial, withCalmDelays } from "./trial.ts";

/** `isCut` says that the run has ended before its recovery could be judged. */
export type Attempt = Played & { readonly found: Problem | null; readonly isCut: boolean };

/**
 * The events that the seeds of a scenario may still spend on long waits. Code that polls makes minutes expensive. The
 * first seed never lacks any, so a failing seed also fails alone.
 */
export type Allowance = { forStalls: number; forRecovery: number };

export const fullAllowance = (): Allowance => ({ forStalls: 60_000, forRecovery: 60_000 });
const eventsPerSeed = 1_500;
const eventsOfStall = { most: 50_000, least: 10_000 };

/** Without progress, it runs again: first without the model's long delays, and then with more time for recovery. */
export function attempt(
  planned: Trial,
  play: (trial: Trial) => Played,
  rules: Rules,
  allowance = fullAllowance(),
): Attempt {
  function judge(given: Trial): Attempt {
    const { trial, run } = play(given);
    const isCut = trial.mayBeCut === true && run.endedBy === "events";
    return { trial, run, isCut, found: problemIn(run, trial, rules) };
  }
  allowance.forStalls += eventsPerSeed;
  allowance.forRecovery += eventsPerSeed;
  const first = judge(planned.mayBeCut ? withFewEvents(planned, allowance) : planned);
  if (planned.mayBeCut) allowance.forStalls -= Math.max(0, first.run.metrics.events - eventsOfStall.least);
  const calmer = first.found?.kind === "progress" ? withCalmDelays(first.trial) : null;
  const second = calmer ? judge(calmer) : first;
  const longer = lacksTime(second) ? withLongRecovery(second.trial, rules.scenario) : null;
  if (longer === null) return second;
  if (allowance.forRecovery <= 0) return { ...second, found: null, isCut: true };
  const third = judge(longer);
  allowance.forRecovery -= third.run.metrics.events;
  // Only a run with the limit shows harm that can really happen.
  const isUnreal = longer.lacksFetchLimit && third.found !== null && third.found.kind !== "progress";
  return isUnreal ? judge({ ...longer, lacksFetchLimit: false }) : third;
}

function withFewEvents(trial: Trial, allowance: Allowance): Trial {
  const { options } = trial;
  const events = allowance.forStalls > 0 ? eventsOfStall.most : eventsOfStall.least;
  return { ...trial, options: { ...options, until: { ...options.until, events } } };
}

/** A property with a deadline of its own gains nothing from a longer run. */
function lacksTime({ found, run, trial }: Attempt): boolean {
  if (found?.kind !== "progress") return false;
  const goal = run.protocol.eventually?.[found.reason];
  return goal === undefined || goal.withinMs === trial.recoverMs;
}
