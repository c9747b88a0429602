import { checkedOptions } from "@lightcone/simulation/parts";

/**
 * A circuit breaker: after too many failures it stops all calls for a while, and then lets one call through as a test
 * (Michael Nygard, "Release It!", Pragmatic Bookshelf, 2007). It has no clock; its owner calls `cooled` when the time
 * is over.
 */
export type Breaker =
  | { readonly kind: "closed"; readonly recent: readonly boolean[] } //  whether the last calls succeeded, oldest first
  | { readonly kind: "open" } //                                         no calls until it has cooled
  | { readonly kind: "half-open"; readonly isTried: boolean }; //        whether its test call is under way

export type BreakerOptions = {
  /** It opens after this many failures among the last `window` calls. */
  readonly failures: number;
  readonly window: number;
  /** How long it stays open. */
  readonly coolMs: number;
};

export const closed: Breaker = { kind: "closed", recent: [] };

/** Whether a call may be sent. */
export const allows = (breaker: Breaker): boolean =>
  breaker.kind === "closed" || (breaker.kind === "half-open" && !breaker.isTried);

/** Called after a call was sent. */
export const called = (breaker: Breaker): Breaker =>
  breaker.kind === "half-open" ? { kind: "half-open", isTried: true } : breaker;

/** Called after the test call was canceled: another call may replace it. */
export const calledOff = (breaker: Breaker): Breaker =>
  breaker.kind === "half-open" ? { kind: "half-open", isTried: false } : breaker;

/**
 * Called after a call has ended. Results of calls from before it opened are ignored.
 *
 * @example
 * const limits = { failures: 2, window: 5, coolMs: 1_000 };
 * [true, false, false].reduce((breaker, isSuccess) => ended(breaker, isSuccess, limits), closed);
 */
export function ended(breaker: Breaker, isSuccess: boolean, options: BreakerOptions): Breaker {
  const { failures, window } = checkedOptions("ended", options, {
    failures: "number",
    window: "number",
    coolMs: "number",
  });
  if (breaker.kind === "open") return breaker;
  if (breaker.kind === "half-open") return isSuccess ? closed : { kind: "open" };
  const recent = [...breaker.recent, isSuccess].slice(-window);
  return recent.filter((wasSuccess) => !wasSuccess).length >= failures
    ? { kind: "open" }
    : { kind: "closed", recent };
}

/** Called after it has been open for `coolMs`. */
export const cooled = (breaker: Breaker): Breaker =>
  breaker.kind === "open" ? { kind: "half-open", isTried: false } : breaker;
