/** Plays in the notation of `goal.solution`: the texts of buttons, and the names in `notation.ts`. */
import type { PlayStep } from "@lightcone/simulation";
import { outcomeOf, type Position } from "./rules/position.ts";
import { restingStep } from "./rules/timing.ts";
import { findMove } from "./find-move.ts";
import type { Game } from "./game.ts";
import { parseStepOffset } from "./script-moves.ts";

/** A position, and what to press for it. */
export type Play = { readonly position: Position; readonly script: readonly string[] };

/**
 * Follows a script until it ends or the game does. `problem` says why it could not go on. The run must already have the
 * script's values of inputs.
 */
export function followScript(
  game: Game,
  steps: readonly PlayStep[],
  onMove?: (play: Play) => void,
): Play & { readonly problem: string | null } {
  const script: string[] = [];
  let position = game.start;
  let chosen: number | undefined;
  const reportImpossible = (entry: string, reason: string) => ({
    position,
    script,
    problem: `“${entry}” is impossible. ${reason}`,
  });
  for (const entry of steps.filter((step) => typeof step === "string")) {
    if (["won", "threw"].includes(outcomeOf(position))) break;
    const offset = parseStepOffset(entry);
    if (offset !== 0) {
      chosen = (chosen ?? restingStep(position)) + offset;
      if (position.story.steps[chosen] === undefined)
        return reportImpossible(entry, "The scene has no such step.");
    } else {
      const choice = findMove(position, entry, chosen);
      const next = typeof choice === "string" ? choice : game.move(position, choice.offer);
      if (typeof next === "string") return reportImpossible(entry, next);
      position = next;
      onMove?.({ position, script: [...script, entry] });
      chosen = undefined;
    }
    script.push(entry);
  }
  return { position, script, problem: null };
}
