import { log } from "../arithmetic/logarithm.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake, requireNumber } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";

/**
 * A duration in milliseconds: an exact one, a uniform draw between two bounds (both included), or an exponential draw
 * with this mean, like the time between independent events.
 */
export type Delay =
  | { readonly afterMs: number }
  | { readonly betweenMs: readonly [number, number] }
  | { readonly exponentialMs: number };

/** Virtual time is counted in integer microseconds. */
export const microseconds = (milliseconds: number): number => Math.round(milliseconds * 1000);

/** Maps a uniform draw `u` from [0, 1) to an integer from `least` to `most`, both included. */
export const between = (least: number, most: number, u: number): number =>
  least + Math.floor(u * (most - least + 1));

/** A delay in microseconds. It is at least 1, so no effect takes place at the instant of its cause. */
export function sampleDelay(delay: Delay, u: number): number {
  if ("afterMs" in delay) return Math.max(1, microseconds(delay.afterMs));
  if ("exponentialMs" in delay) return Math.max(1, Math.round(-delay.exponentialMs * 1000 * log(1 - u)));
  const [least, most] = delay.betweenMs;
  return Math.max(1, between(microseconds(least), microseconds(most), u));
}

/** The rules for an option whose value is a delay. */
export const delayRules = { afterMs: "number", betweenMs: "list", exponentialMs: "number" } as const;
const delayNames = Object.keys(delayRules);

const noDelay = (where: string) =>
  new Mistake(
    `${where} has no delay: write { afterMs: 100 }, { betweenMs: [150, 300] } or { exponentialMs: 200 }.`,
  );

export function checkDelay(delay: Delay, where: string): void {
  const given: unknown = delay;
  if (typeof given === "number")
    throw new Mistake(`${where} has a plain number as its delay: write { afterMs: ${given} }.`);
  if (!isRecord(given)) throw noDelay(where);
  checkedOptions(where, delay, delayNames);
  if ("afterMs" in delay) return requireNumber(delay.afterMs, `${where}.afterMs`, 0);
  if ("exponentialMs" in delay) return requireNumber(delay.exponentialMs, `${where}.exponentialMs`, 0);
  if (!Array.isArray(delay.betweenMs)) throw noDelay(where);
  const [least, most] = delay.betweenMs;
  requireNumber(least, `${where}.betweenMs[0]`, 0);
  requireNumber(most, `${where}.betweenMs[1]`, 0);
  if (least > most)
    throw new Mistake(`${where}.betweenMs is [${least}, ${most}]: put the smaller bound first.`);
}
