/** Goes through the plays of a game, those with fewer moves first. */
import type { Turn } from "@lightcone/diagrams/game";
import { measureRun } from "@lightcone/opponent/plays/play";
import { buttonsAt } from "./rules/offers.ts";
import { firstOpenStep, restingStep } from "./rules/timing.ts";
import { offersAt } from "./rules/step-offers.ts";
import { outcomeOf, type Position } from "./rules/position.ts";
import type { Choice } from "./find-move.ts";
import type { Game } from "./game.ts";
import { nameMove, serializeEdits } from "./name-move.ts";
import type { Play } from "./script.ts";

/** "buttons" presses each button after the previous move is over. "everything" also uses menus, and moves at every step. */
export type MoveSet = "buttons" | "everything";

/** A move that the rules offered and the simulator refused. */
export type RefusedPlay = { readonly script: readonly string[]; readonly refusal: string };

/** A play in the queue. It keeps turns and not runs, so that a search needs little memory. */
type Branch = {
  readonly turns: readonly Turn[];
  readonly last?: { readonly from: Branch; readonly choice: Choice };
  script?: readonly string[];
};

/** Each play of up to this many moves, once. The caller decides when to stop. A script is costly, and is written only when it is read. */
export function* enumeratePlays(game: Game, moveSet: MoveSet, moves: number): Generator<Play | RefusedPlay> {
  const seen = new Set<string>();
  const queue: Branch[] = moves > 0 ? [{ turns: [] }] : [];
  for (const from of queue) {
    const position = game.after(from.turns);
    const earlier = from.turns.flatMap(({ edits }) => edits);
    for (const choice of enumerateChoices(position, moveSet)) {
      const { offer } = choice;
      const key = serializeEdits({ edits: [...earlier, ...offer.edits] });
      if (offer.reason !== null || seen.has(key)) continue;
      seen.add(key);
      const next = game.move(position, offer);
      const isRefused = typeof next === "string";
      const branch = { turns: isRefused ? from.turns : next.turns, last: { from, choice } };
      yield {
        ...(isRefused ? { refusal: next } : { position: next }),
        get script() {
          return writeBranchScript(game, branch, position);
        },
      };
      if (!isRefused && next.turns.length < moves && outcomeOf(next) === "open") queue.push(branch);
    }
  }
}

/** @param before the position before the last move, if the caller still has it */
function writeBranchScript(game: Game, branch: Branch, before?: Position): readonly string[] {
  if (branch.last === undefined) return [];
  const { from, choice } = branch.last;
  return (branch.script ??= [
    ...writeBranchScript(game, from),
    ...nameMove(before ?? game.after(from.turns), choice),
  ]);
}

/** The resting step comes first, because a play without Next and Back is the easiest to follow. */
function* enumerateChoices(position: Position, moveSet: MoveSet): Generator<Choice> {
  const { steps } = position.story;
  const resting = restingStep(position);
  const first = moveSet === "buttons" ? buttonsAt(position, steps[resting]!) : offersAt(position, resting);
  for (const offer of first) yield { step: resting, offer };
  if (moveSet === "buttons") return;
  for (let step = firstOpenStep(position); step < steps.length; step++)
    if (step !== resting) for (const offer of offersAt(position, step)) yield { step, offer };
}

export const measurePlay = (play: Play | RefusedPlay): number =>
  measureRun("position" in play ? play.position.execution.total : 0);
