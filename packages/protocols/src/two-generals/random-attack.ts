/**
 * Randomized coordinated attack in r rounds: RandomAttack of Varghese & Lynch (PODC 1992), as in Lynch, Distributed Algorithms
 * (1996), §5.2, for two generals who both want to attack. The first general draws a random key from 1 to r and sends it with its
 * letters. A general attacks if it knows the key and its information level has reached the key.
 * Left out: generals who do not want to attack, and more than two generals.
 */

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
