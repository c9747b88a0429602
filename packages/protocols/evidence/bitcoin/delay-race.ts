/** The cost of message delay: forks, a slower chain, and an attacker that needs less hash power. */
import { draw, exp, log, Mistake, stream } from "@lightcone/simulation";
import {
  checkedOptions,
  positive,
  requireRanges,
  share,
  whole,
  zeroOrMore,
} from "@lightcone/simulation/parts";
import { Mean } from "../../src/shared/estimate.ts";
import { shareOf } from "../estimate.ts";

/**
 * The growth of the chain when a block takes `delay` to reach all miners. A block found within `delay` of the last one
 * in the chain is lost, because its miner did not know that one. The chain grows by rate / (1 + rate delay).
 */
export function growth(rate: number, delay: number): number {
  requireRanges("growth", { rate: [rate, zeroOrMore], delay: [delay, zeroOrMore] });
  return rate / (1 + rate * delay);
}

/** The share of all blocks that do not end up in the chain. */
export function lostShare(rate: number, delay: number): number {
  requireRanges("lostShare", { rate: [rate, zeroOrMore], delay: [delay, zeroOrMore] });
  return (rate * delay) / (1 + rate * delay);
}

/** The probability of a fork: another block is found while one travels (Decker and Wattenhofer 2013). */
export function forkChance(rate: number, delay: number): number {
  requireRanges("forkChance", { rate: [rate, zeroOrMore], delay: [delay, zeroOrMore] });
  return 1 - exp(-rate * delay);
}

/**
 * Honest miners find blocks at `rate`, and each reaches all miners after `delay`. Returns the growth of the chain and
 * the share of lost blocks.
 */
export function mineWithDelay(rate: number, delay: number, options: { trials: number; seed: number }) {
  const { trials, seed } = checkedOptions("mineWithDelay", options, ["trials", "seed"]);
  requireRanges("mineWithDelay", {
    rate: [rate, positive],
    delay: [delay, zeroOrMore],
    trials: [trials, whole(2)],
  });
  const chance = stream(seed, "delay");
  const between = new Mean(); // the time between blocks of the chain
  let now = 0;
  let last = 0;
  let known = 0; // `known`: when the last block of the chain has reached all miners
  for (let found = 0; found < trials; found++) {
    now += -log(1 - draw(chance, found)) / rate;
    if (now < known) continue;
    between.add(now - last);
    last = now;
    known = now + delay;
  }
  const { value, standardError } = between.estimateOr(
    `Of ${trials} trials of mineWithDelay only ${between.count} came into the chain: give more trials, or a shorter delay.`,
  );
  return {
    growth: { value: 1 / value, standardError: standardError / (value * value) },
    lost: shareOf(trials - between.count, trials),
  };
}

/**
 * An attacker this many blocks behind almost never catches up: the probability is below e^-9, even with chances as
 * close to even as here.
 */
const hopeless = 150;

/** Simulating this many blocks takes a few seconds. */
const mostBlocks = 50_000_000;

/**
 * Whether a private chain that starts with the first block outruns the public one: it is ahead when the public chain
 * has `depth` blocks, or gets ahead before that chain has `giveUpAt`. The attacker loses no blocks to delay.
 */
export function outruns(
  options: Readonly<Record<"alpha" | "spacing" | "delay" | "depth" | "giveUpAt", number>>,
  seed: number,
): boolean {
  const { alpha, spacing, delay, depth, giveUpAt } = checkedOptions("outruns", options, [
    "alpha",
    "spacing",
    "delay",
    "depth",
    "giveUpAt",
  ]);
  requireRanges("outruns", {
    alpha: [alpha, share],
    spacing: [spacing, positive],
    delay: [delay, zeroOrMore],
    depth: [depth, whole(0)],
    giveUpAt: [giveUpAt, whole(0)],
  });
  const chance = stream(seed, "private chain");
  let now = 0;
  let open = 0;
  let hidden = 0;
  let known = 0;
  for (let found = 0; open < giveUpAt && open - hidden < hopeless; found++) {
    if (found === mostBlocks)
      throw new Mistake(
        `After ${mostBlocks} blocks outruns has no answer, as the public chain hardly grows: give a smaller alpha, or a shorter delay.`,
      );
    now += -spacing * log(1 - draw(chance, 2 * found));
    if (draw(chance, 2 * found + 1) < alpha) hidden++;
    else if (now >= known) {
      open = open + 1;
      known = now + delay;
    }
    if (open >= depth && hidden >= open) return true;
  }
  return false;
}
