/** Runs one seed until nothing in it is open, or until it is clear that something cannot be decided. */
import { listed } from "@lightcone/base";
import type { Run } from "@lightcone/simulation";
import { seconds } from "../../shrink/story/words.ts";
import { isDeadline, withStoppedClients } from "./deadlines.ts";
import { followWaits, listWaitsAtEnd } from "./follow-waits.ts";
import { computeAftermathMs, withLongRecovery } from "./long-recovery.ts";
import type { FullScenario } from "./options.ts";
import { laterProblemIn, undecided } from "./problem.ts";
import type { Judged, Referee } from "./referee.ts";
import { endOf, lastingUntil, type Trial, usualRecoverMs, withCalmDelays, withClients } from "./trial.ts";
import { planRepeats } from "./unfinished.ts";
import { isTelling } from "./waits.ts";

/** Every eighth seed goes on for the times of the code, because a token that nobody renews still works for a while. */
const aftermathPeriod = 8;

/** The limit of a run that only takes a second look at a wait. */
const eventsOfExtraRun = 200_000;

/** Without a problem, the result has the run that shows what the seed has tested. */
export function attempt(planned: Trial, referee: Referee): Judged {
  const first = decide(planned, referee);
  const isMissed = first.found && isDeadline(first.run, first.found.reason);
  if (!isMissed || first.trial.options.workload?.repeats) return first;
  // A property such as "no key stays claimed" may need the clients to come back.
  const repeating = planRepeats(first.run, planned, referee.scenario);
  return repeating ? decide(repeating.trial, referee) : first;
}

function decide(planned: Trial, referee: Referee): Judged {
  const { scenario } = referee;
  const first = referee.judge(planned.mayBeCut ? referee.limit(planned) : planned);
  const calmer = withCalmDelays(first.trial);
  const usual = calmer && first.found?.kind === "progress" ? referee.judge(calmer) : first;
  const isLate = lacksTime(usual);
  const isOver = usual.found ? !isLate : scenario.progress === false || planned.hasOwnEnd;
  if (isOver) return usual;
  const base = withCalmDelays(usual.trial) ?? usual.trial;
  const patient = withLongRecovery(base, scenario);
  if (isLate && !patient) return usual;
  if (referee.allowance.isUndecided) return { ...usual, found: null };
  const start = { ...usual, trial: referee.limit(patient ?? base), found: null };
  const result = goOn(start, { isLate, isPatient: patient !== null }, referee);
  // Only a run with the limit shows harm that can really happen.
  const isUnreal = result.trial.lacksFetchLimit && ["safety", "other"].includes(result.found?.kind ?? "");
  const real = isUnreal ? referee.judge({ ...result.trial, lacksFetchLimit: false }) : result;
  return real.found || isLate ? real : usual;
}

/** A property with a deadline of its own gains nothing from a longer run. */
function lacksTime({ found, run, trial }: Judged): boolean {
  if (found?.kind !== "progress") return false;
  const goal = run.protocol.eventually?.[found.reason];
  return goal === undefined || goal.withinMs === trial.recoverMs;
}

/** `isLate`: the run has missed the usual deadline, so it has not been judged to its end. `isPatient`: it has a later one. */
type Situation = { readonly isLate: boolean; readonly isPatient: boolean };

/** Decides the waits, and then the unfinished operations and the `eventually` properties. */
function goOn(start: Judged, situation: Situation, referee: Referee): Judged {
  const followed = situation.isPatient
    ? followPatiently(start, situation, referee)
    : follow(start, 0, referee);
  if (followed.found) return followed;
  const { wrong, recoverMs = usualRecoverMs } = referee.scenario;
  const { eventually } = start.run.protocol;
  const judged =
    situation.isLate && (wrong || eventually)
      ? referee.judge(lastingUntil(followed.trial, endOf(followed.trial) + recoverMs))
      : followed;
  const last = judged.found ? null : windDown(followed, start.run.protocol, situation, referee);
  return last?.found ? last : judged;
}

/** Stops the clients, lets them repeat their unfinished operations, and judges the `eventually` properties after their last result. */
function windDown(
  followed: Judged,
  protocol: Run["protocol"],
  { isPatient }: Situation,
  referee: Referee,
): Judged | null {
  const { eventually } = protocol;
  const { history } = followed.run;
  const repeating = planRepeats({ history, protocol }, followed.trial, referee.scenario);
  if (!repeating) {
    const stopped = eventually && withStoppedClients(followed);
    return stopped ? referee.judge(stopped, laterProblemIn) : null;
  }
  const stopMs = eventually ? endOf(followed.trial) : repeating.lastMs;
  const trial = referee.limit(lastingUntil(withClients(repeating.trial, { stopMs }), stopMs));
  const following = { horizonMs: stopMs, restMs: isPatient ? findRestMs(referee.scenario) : 0 };
  const repeated = followWaits({ ...followed, trial }, following, referee);
  if (isPatient && repeated.found?.reason === "no progress") return excuseByLongerTimes(repeated, referee);
  return eventually && !repeated.found ? referee.judge(repeated.trial, laterProblemIn) : repeated;
}

/** Follows the waits that are open at `horizonMs`, and once more those that have grown long by then. */
function follow(start: Judged, restMs: number, referee: Referee, horizonMs = endOf(start.trial)): Judged {
  const { scenario } = referee;
  if (horizonMs === endOf(start.trial) && listWaitsAtEnd(start, scenario).length === 0) return start;
  const first = followWaits(start, { horizonMs, restMs }, referee);
  if (first.found || !listWaitsAtEnd(first, scenario).some(isTelling)) return first;
  return followWaits(first, { horizonMs: endOf(first.trial), restMs }, referee);
}

/**
 * Resting clients make minutes cheap. But a rest may also cure a service, such as a breaker that each refusal opens again, so
 * some slow recoveries are repeated without rests.
 */
function followPatiently(start: Judged, { isLate }: Situation, referee: Referee): Judged {
  const { allowance, scenario } = referee;
  const { hasStalls } = scenario;
  const { seed = 1, workload } = start.trial.options;
  const looksLater = hasStalls && workload && seed % aftermathPeriod === 0 && allowance.forAftermath > 0;
  const aftermathMs = looksLater ? computeAftermathMs(scenario) : 0;
  const isRefusing = listWaitsAtEnd(start, scenario).some(({ unsuccessful }) => unsuccessful > 0);
  // A service may start a loop for each retry, so clients that only wait rest from the end of the faults.
  const restsEarly = isLate && !isRefusing && workload?.client === null;
  const early = restsEarly ? { ...start, trial: lastingUntil(start.trial, start.trial.calmAtMs) } : start;
  const rested = follow(early, findRestMs(scenario), referee, endOf(start.trial) + aftermathMs);
  if (aftermathMs > 0) allowance.forAftermath -= countFurtherEvents(start, rested);
  if (rested.found?.reason === "no progress") return excuseByLongerTimes(rested, referee);
  if (rested.found || !isLate || !isRefusing || allowance.forBusyClients <= 0) return rested;
  const trial = referee.limit(start.trial, start.run.metrics.events + eventsOfExtraRun);
  const busy = follow({ ...start, trial }, 0, referee);
  allowance.forBusyClients -= countFurtherEvents(start, busy);
  return busy.found && busy.found.kind !== "undecided" ? busy : rested;
}

const findRestMs = ({ longestStallMs = 0 }: FullScenario): number =>
  Math.max(usualRecoverMs, longestStallMs / 10);

const countFurtherEvents = (start: Judged, later: Judged): number =>
  later.run.metrics.events - start.run.metrics.events;

/** A run without progress is undecided if a time beyond the longest stall may still end its wait. */
function excuseByLongerTimes(stuck: Judged, referee: Referee): Judged {
  const timesMs = referee.scenario.listLongerTimes!();
  if (timesMs.length === 0) return stuck;
  const recoverMs = stuck.trial.recoverMs + timesMs.at(-1)!;
  const trial = referee.limit({ ...stuck.trial, recoverMs }, stuck.run.metrics.events + eventsOfExtraRun);
  const longer = followWaits(
    { ...stuck, trial },
    { horizonMs: endOf(stuck.trial), restMs: recoverMs / 10 },
    referee,
  );
  if (longer.found?.reason === "no progress") return stuck;
  const times = listed(timesMs.map(seconds));
  const outcome = longer.found ? "The service may recover later" : "The service recovers later";
  const says = `${outcome}: its code has ${times}, which is beyond the longest stall. To wait that long, raise longestStallMs; to demand a faster recovery, set recoverMs.`;
  return { ...stuck, found: undecided(`${stuck.found!.says} ${says}`) };
}
