/** Goes through the plays of a game, those with fewer moves first. */
import { buttonsAt, type Offer } from "../game/offers.ts";
import { outcomeOf, type Position } from "../game/position.ts";
import { offersAt } from "../game/step-offers.ts";
import { firstOpenStep, restingStep } from "../game/timing.ts";
import type { Turn } from "../scene/story/change.ts";
import { nameMove } from "./name-move.ts";
import type { Play } from "./script.ts";
import type { Table } from "./table.ts";

/** "buttons" presses each button after the previous move is over. "everything" also uses menus, and moves at every step. */
export type Reach = "buttons" | "everything";

/** A move that the rules offered and the simulator refused. */
export type RefusedPlay = { readonly script: readonly string[]; readonly refusal: string };

/** Each play of up to this many moves, once. The caller decides when to stop. */
export function* playsOf(table: Table, reach: Reach, moves: number): Generator<Play | RefusedPlay> {
  const seen = new Set<string>();
  // The queue keeps turns and not runs, so that a search needs little memory.
  const queue: { turns: readonly Turn[]; script: readonly string[] }[] =
    moves > 0 ? [{ turns: [], script: [] }] : [];
  for (const { turns, script: before } of queue) {
    const position = table.after(turns);
    const earlier = turns.flatMap(({ edits }) => edits);
    for (const [step, offer] of choicesIn(position, reach)) {
      const key = JSON.stringify([...earlier, ...offer.edits].map(({ edit }) => edit));
      if (offer.reason !== null || seen.has(key)) continue;
      seen.add(key);
      const script = [...before, ...nameMove(position, { step, offer })];
      const next = table.move(position, offer);
      if (typeof next === "string") {
        yield { script, refusal: next };
        continue;
      }
      yield { script, position: next };
      if (next.turns.length < moves && outcomeOf(next) === "open") queue.push({ turns: next.turns, script });
    }
  }
}

/** The resting step comes first, because a play without Next and Back is the easiest to follow. */
function* choicesIn(position: Position, reach: Reach): Generator<[step: number, offer: Offer]> {
  const { steps } = position.story;
  const resting = restingStep(position);
  const first = reach === "buttons" ? buttonsAt(position, steps[resting]!) : offersAt(position, resting);
  for (const offer of first) yield [resting, offer];
  if (reach === "buttons") return;
  for (let step = firstOpenStep(position); step < steps.length; step++)
    if (step !== resting) for (const offer of offersAt(position, step)) yield [step, offer];
}

/** The work of a play, in events. Its picture and its verdict cost about as much as this many more. */
export const costOf = (play: Play | RefusedPlay): number =>
  30 + ("position" in play ? play.position.execution.total : 0);
