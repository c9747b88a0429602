/** Decides which stall each negative seed has, and how many such seeds it takes to try them all. */

/** A message is late, its receiver pauses before it can act on it, or its sender crashes before it gets an answer. */
export type Way = "delay" | "pause" | "crash";

/** `kind` is the same for all messages that play the same part. Their first choice is the way that reveals the most. */
export type Target = { readonly kind: string; readonly way: Way; readonly isFirstChoice: boolean };

/** Whether a stall outlasts all times of the code, and whether no client retries until it is nearly over. */
export type Shape = { readonly isLong: boolean; readonly isQuiet: boolean };

const longAndQuiet: Shape = { isLong: true, isQuiet: true };
const longAndBusy: Shape = { isLong: true, isQuiet: false };

/** Every fifth seed aims at a message that is sent only when a time is over, such as that of a sweeper. */
const latePeriod = 5;
const shapesPerTarget = 3;
const usual = { seeds: 100, stalls: 60 };

export const isLate = (seed: number): boolean => seed % latePeriod === 0;

/** The stall of a seed that is not late. Without a shape, the seed draws one. The most revealing stalls come first. */
export function lookUpStall(seed: number, targets: readonly Target[]): { target?: Target; shape?: Shape } {
  const first = targets.filter(({ isFirstChoice }) => isFirstChoice);
  const others = targets.filter(({ isFirstChoice }) => !isFirstChoice);
  const schedule = [
    ...first.map((target) => ({ target, shape: longAndQuiet })),
    ...first.map((target) => ({ target, shape: longAndBusy })),
    ...others.map((target) => ({ target, shape: longAndQuiet })),
    ...first.map((target) => ({ target })),
    ...others.map((target) => ({ target, shape: longAndBusy })),
    ...others.map((target) => ({ target })),
  ];
  const turn = -seed - 1 - Math.floor(-seed / latePeriod);
  return schedule[turn % schedule.length] ?? {};
}

/**
 * Puts the seeds of stalls between the others, in proportion. The usual number of seeds gets the whole schedule.
 * `offset` is that of private seeds.
 */
export function addStallSeeds(
  seeds: readonly number[],
  offset: number,
  targets: readonly Target[],
): number[] {
  const needed = Math.ceil((shapesPerTarget * targets.length * latePeriod) / (latePeriod - 1));
  const countUpTo = (place: number) => Math.floor((Math.max(usual.stalls, needed) * place) / usual.seeds);
  const all = seeds.flatMap((seed, place) => {
    const before = countUpTo(place);
    return [
      seed,
      ...Array.from({ length: countUpTo(place + 1) - before }, (_, i) => -offset - before - i - 1),
    ];
  });
  return [...new Set(all)];
}
