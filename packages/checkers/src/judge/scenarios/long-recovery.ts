/** Gives async services the time for recovery that their own timeouts and lifetimes need. */
import type { Rest } from "@lightcone/simulation/parts";
import { restBetween } from "./long-stall.ts";
import type { FullScenario } from "./options.ts";
import { lastingUntil, type Trial, withRests } from "./trial.ts";

/** A timeout may be followed by a lease, and that by a sweeper. */
const timesInRow = 3;

/**
 * The same trial with a later end, or null if the usual time is enough. The clients only try now and then, until they
 * work again for the usual time before the deadline. That may be later than the limit of Node's `fetch`, which is no
 * recovery, so the trial lacks it.
 */
export function withLongRecovery(trial: Trial, scenario: FullScenario): Trial | null {
  const { calmAtMs, recoverMs: usualMs, stallMs } = trial;
  const { longestStallMs = 0 } = scenario;
  const extraMs = computeExtraMs(scenario, stallMs);
  if (extraMs === 0) return null;
  const recoverMs = usualMs + extraMs;
  const rests = listRests(calmAtMs, calmAtMs + extraMs, Math.max(usualMs, longestStallMs / 10));
  const longer = lastingUntil(withRests(trial, rests), calmAtMs + recoverMs + usualMs / 2);
  return { ...longer, recoverMs, mayBeCut: false, lacksFetchLimit: scenario.isLoaded === true };
}

/** How much longer than usual a recovery may take. A backoff may have grown throughout a stall. */
export function computeExtraMs({ listTimes, recoverMs, untilMs }: FullScenario, stallMs = 0): number {
  if (!listTimes || recoverMs !== undefined || untilMs !== undefined) return 0;
  return Math.ceil(timesInRow * (listTimes().at(-1) ?? 0) + 2 * stallMs);
}

/** Each rest is twice as long as the one before it, up to `mostMs`. Between two rests, each client acts once. */
function listRests(fromMs: number, toMs: number, mostMs: number): Rest[] {
  const rests: Rest[] = [];
  for (let atMs = fromMs, forMs = 2_000; atMs < toMs; atMs += forMs, forMs = Math.min(2 * forMs, mostMs))
    rests.push(...restBetween(atMs + 1, Math.min(atMs + forMs, toMs)));
  return rests;
}
