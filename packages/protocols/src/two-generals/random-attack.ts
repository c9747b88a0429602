/**
 * Randomized coordinated attack in r rounds: RandomAttack of Varghese & Lynch (PODC 1992), as in Lynch, Distributed Algorithms
 * (1996), §5.2, for two generals who both want to attack. The first general draws a random key from 1 to r and sends it with its
 * letters. A general attacks if it knows the key and its information level has reached the key.
 * Left out: generals who do not want to attack, and more than two generals.
 */
import { requireRanges, whole } from "@lightcone/simulation/parts";

/** Which letters arrive in each round: the one from the first general to the second, and the one back. */
export type Deliveries = readonly (readonly [toSecond: boolean, toFirst: boolean])[];

/**
 * How much each general knows about the other's knowledge: one more than the highest level that the other has reported.
 *
 * @example
 * informationLevels([[true, true], [true, false]]); // the last letter to the first general is lost
 */
export function informationLevels(deliveries: Deliveries): readonly [first: number, second: number] {
  return deliveries.reduce<readonly [number, number]>(
    ([first, second], [toSecond, toFirst]) => [
      toFirst ? Math.max(first, second + 1) : first,
      toSecond ? Math.max(second, first + 1) : second,
    ],
    [0, 0],
  );
}

/**
 * How many of the keys from 1 to r make one general attack alone. The second knows the key after any letter.
 *
 * @example
 * badKeys([[true, true], [true, false]]);
 */
export function badKeys(deliveries: Deliveries): number {
  const [first, second] = informationLevels(deliveries);
  return deliveries.filter((_, place) => first >= place + 1 !== second >= place + 1).length;
}

/** All 4^r patterns of lost letters in r rounds. */
export function allDeliveries(rounds: number): Deliveries[] {
  requireRanges("allDeliveries", { rounds: [rounds, whole(0, 10)] });
  const bits = (pattern: number) =>
    Array.from({ length: rounds }, (_, round) => {
      const both = (pattern >> (2 * round)) & 3;
      return [(both & 1) === 1, (both & 2) === 2] as const;
    });
  return Array.from({ length: 4 ** rounds }, (_, pattern) => bits(pattern));
}
