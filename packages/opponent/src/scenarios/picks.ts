/** Turns the picks of a scenario into the values that an author's functions ask for. */
import { Mistake } from "@lightcone/simulation";
import type { Scenarios } from "@lightcone/simulation/parts";
import type { Picks } from "./scenario.ts";

export type Any = Parameters<NonNullable<Scenarios["request"]>>[0]["any"];

const PICK_COUNT = 8;
const HIGHEST_PICK = 0.999;

export const PLAIN_PICKS: Picks = Array.from({ length: PICK_COUNT }, () => 0);

/** The picks that give each number its maximum, and each choice its last value. */
export const MOST_PICKS: Picks = PLAIN_PICKS.map(() => HIGHEST_PICK);

/** The share of the picks that give less than the limit. */
const BELOW_LIMIT = 0.8;

/** An integer from 0 to `most`. Each order of magnitude is equally likely, and the limit itself more so. */
export function scale(pick: number, most: number): number {
  if (pick >= BELOW_LIMIT) return most;
  const doublings = (pick / BELOW_LIMIT) * most.toString(2).length;
  const whole = Math.floor(doublings);
  const power = Number(1n << BigInt(whole));
  return Math.min(most, Math.floor(power * (1 + doublings - whole)) - 1);
}

/** The pick for which `scale` gives this value, which must be below `most`. */
export function findPick(value: number, most: number): number {
  const whole = (value + 1).toString(2).length - 1;
  const doublings = whole + (value + 1.5) / Number(1n << BigInt(whole)) - 1;
  return (BELOW_LIMIT * doublings) / most.toString(2).length;
}

export function createAny(picks: Picks): Any {
  let count = 0;
  function takePick(): number {
    const round = Math.floor(count / PICK_COUNT);
    const pick = picks[count++ % PICK_COUNT]!;
    return pick === HIGHEST_PICK ? pick : (pick * (1 + 7_919 * round)) % 1;
  }
  return {
    of: (...values) => values[Math.floor(takePick() * values.length)]!,
    upTo(most) {
      if (Number.isSafeInteger(most) && most >= 0) return scale(takePick(), most);
      throw new Mistake(`any.upTo got ${String(most)}: give a whole number, such as any.upTo(5_000).`);
    },
  };
}

/** The picks that change one fact of the plain request, and those that change all. */
export function listUnusualPicks({ request }: Pick<Scenarios, "request">): Picks[] {
  if (request === undefined) return [];
  const alternatives: number[][] = [];
  const any: Any = {
    of(first, ...others) {
      alternatives.push(others.map((_, place) => (place + 1.5) / (others.length + 1)));
      return first;
    },
    upTo() {
      alternatives.push([HIGHEST_PICK]);
      return 0;
    },
  };
  // Some choices exist only for a later customer.
  const first = request({ id: "1", atMs: 0, any: createAny(PLAIN_PICKS), earlier: [] });
  request({ id: "2", atMs: 0, any, earlier: [{ at: "", facts: {}, ...first, atMs: 0 }] });
  const single = alternatives
    .slice(0, PLAIN_PICKS.length)
    .flatMap((picks, place) => picks.map((pick) => PLAIN_PICKS.with(place, pick)));
  return alternatives.length > 1 ? [...single, MOST_PICKS] : single;
}
