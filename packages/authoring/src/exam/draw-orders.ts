/** The order of a quiz's options on each sheet. */
import { fixedShuffle } from "@lightcone/base";
import type { LessonQuestion } from "@lightcone/mdx";

const mostDraws = 80;

/** An order that is not among `taken`. If the quiz has too few, it differs at least from the last of them. */
export function drawOrder(
  question: LessonQuestion,
  seedOf: (draw: number) => number,
  taken: readonly (readonly number[])[],
): number[] {
  const orders = Array.from({ length: mostDraws }, (_, draw) => orderOf(question, seedOf(draw)));
  const unlike = (others: typeof taken) =>
    orders.find((order) => others.every((other) => other.join() !== order.join()));
  return unlike(taken) ?? unlike(taken.slice(-1)) ?? orders[0]!;
}

/** Options that the lesson does not shuffle may refer to each other. A list to sort never begins sorted. */
function orderOf({ kind, options, shuffledOrder }: LessonQuestion, seed: number): number[] {
  if (kind !== "order" && shuffledOrder === undefined) return [...options.keys()];
  const order = fixedShuffle(options.length, String(seed));
  return kind === "order" && order.every((index, place) => index === place) ? order.reverse() : order;
}
