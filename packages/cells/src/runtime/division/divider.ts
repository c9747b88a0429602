import type { Meter } from "../library.ts";
import type { Answer, Divide, Work } from "./work.ts";

/** Starts a work that has no answer yet. `place` is its index in the chain. */
export type Begin = <Result>(work: Work<Result>, place: number) => Result;

/**
 * Answers the works of a chain in order, and starts the first one without an answer. Work inside other work is part of
 * it and is done immediately. An answer spends the events that the work took, so the chain has the same total, and
 * exceeds its budget at the same line, as a chain that does all its work itself.
 */
export function openDivider(meter: Meter, answers: readonly Answer[], begin: Begin): Divide {
  let met = 0;
  let isWithin = false;

  const result = <Result>(work: Work<Result>): Result => {
    const place = met++;
    const answer = answers[place];
    if (answer === undefined) return begin(work, place);
    if (answer === "here") return work.compute(0, work.count);
    meter.spend(answer.events);
    // Uses indices, because a cell may have replaced the methods of arrays.
    let whole = work.read(answer.texts[0]!);
    for (let i = 1; i < answer.texts.length; i += 1) whole = work.merge(whole, work.read(answer.texts[i]!));
    return whole;
  };

  return (work) => {
    if (isWithin || !Number.isSafeInteger(work.count) || work.count < 1) return work.compute(0, work.count);
    isWithin = true;
    try {
      return result(work);
    } finally {
      isWithin = false;
    }
  };
}
