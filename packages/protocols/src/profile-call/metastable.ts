/**
 * Metastable failures: an overload that outlives its cause, because retries keep the server busy with answers that come
 * too late (Bronson, Aghayev, Charapko & Zhu, "Metastable failures in distributed systems", HotOS 2021). There is one
 * server with an unbounded first-come, first-served queue and a capacity of 100 requests per second. A client that
 * times out retries at once. Because requests are served in the order of arrival, the model knows at once when a
 * request will be served.
 */
import { draw, log, Mistake, stream } from "@lightcone/simulation";
import { checkedOptions, orInfinity, requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";
import { earn, type RetryBudget, spend } from "./retry-budget.ts";

/** A period of time with a constant load, as a share of the server's capacity, and whether the server is up. */
export type Phase = { readonly seconds: number; readonly load: number; readonly isUp?: boolean };

export type Remedies = {
  /** The maximum number of tries per request; 1 means no retries. */
  readonly tries: number;
  readonly budget: RetryBudget | null;
  /** Whether requests carry their deadline, so that the server drops expired ones. */
  readonly dropsExpired: boolean;
};

const capacity = 100;
const timeoutS = 0.5;
const durations = whole(0, 100_000);
/** With a higher load, a run would take minutes. */
const loads = {
  holds: (load: number) => load >= 0 && load <= 100,
  advice: "give a load from 0 to 100, where 1 is all that the server can do",
};
const tries = orInfinity(whole(1), "to try forever");

/**
 * The goodput of each second: requests that were answered in time, as a share of the server's capacity.
 *
 * @example
 * const outage = [
 *   { seconds: 5, load: 0.6 },
 *   { seconds: 10, load: 0.6, isUp: false },
 *   { seconds: 10, load: 0.6 },
 * ];
 * goodput(outage, { tries: 3, budget: null, dropsExpired: false }, 1);
 */
export function goodput(phases: readonly Phase[], remedies: Remedies, seed: number): readonly number[] {
  for (const phase of phases)
    checkedOptions("A phase of goodput", phase, { seconds: "any", load: "any", isUp: "flag" });
  checkedOptions("goodput", remedies, {
    tries: "any",
    budget: { earned: "any", saved: "any" },
    dropsExpired: "flag",
  });
  for (const { seconds, load } of phases)
    requireRanges("goodput", { seconds: [seconds, durations], load: [load, loads] });
  requireRanges("goodput", {
    tries: [remedies.tries, tries],
    "budget.earned": [remedies.budget?.earned ?? 0, zeroOrMore],
    "budget.saved": [remedies.budget?.saved ?? 0, zeroOrMore],
  });
  const arrivals = stream(seed, "request");
  const services = stream(seed, "work");
  const exponential = (chance: typeof arrivals, i: number) => -log(1 - draw(chance, i));
  const total = phases.reduce((sum, { seconds }) => sum + seconds, 0);
  const good = new Array<number>(total).fill(0);
  const retries: { at: number; tried: number }[] = [];
  let now = 0;
  let free = 0;
  let requests = 0;
  let served = 0;
  let purse = 0;
  let retried = 0;
  let end = 0;

  function attempt(at: number, tried: number) {
    const start = Math.max(at, free);
    const isExpired = start > at + timeoutS;
    if (!(isExpired && remedies.dropsExpired)) free = start + exponential(services, served++) / capacity;
    if (!isExpired && free <= at + timeoutS) {
      if (free < total) good[Math.floor(free)]! += 1 / capacity;
    } else if (tried < remedies.tries) retries.push({ at: at + timeoutS, tried });
  }

  /**
   * Retries all requests that have timed out by then. All timeouts are equal, so they expire in the order of sending.
   */
  function retryUntil(time: number) {
    for (; retried < retries.length && retries[retried]!.at <= time; retried++) {
      const { at, tried } = retries[retried]!;
      const left = remedies.budget === null ? purse : spend(purse);
      if (left === null) continue;
      purse = left;
      attempt(at, tried + 1);
    }
  }

  for (const { seconds, load, isUp = true } of phases) {
    end += seconds;
    if (!isUp) free = Math.max(free, end);
    for (;;) {
      const next = now + exponential(arrivals, requests) / (load * capacity);
      if (next > end) break;
      requests++;
      now = next;
      retryUntil(now);
      if (remedies.budget !== null) purse = earn(purse, remedies.budget);
      attempt(now, 1);
    }
    retryUntil(end);
    now = end;
    requests++;
  }
  return good;
}

/**
 * The mean over the seconds in [from, to).
 *
 * @example
 * meanOf([10, 20, 30, 40], 1, 3);
 */
export function meanOf(values: readonly number[], from: number, to: number): number {
  if (values.length === 0) throw new Mistake("meanOf has no values: give at least one.");
  requireRanges("meanOf", { from: [from, whole(0, values.length - 1)] });
  requireRanges("meanOf", { to: [to, whole(from + 1, values.length)] });
  return values.slice(from, to).reduce((sum, value) => sum + value, 0) / (to - from);
}
