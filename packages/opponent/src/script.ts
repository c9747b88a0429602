/** Plays in the notation of `goal.solution`: the texts of buttons, and the names in `notation.ts`. */
import { outcomeOf, type Position, restingStep } from "@lightcone/diagrams/game";
import type { PlayStep } from "@lightcone/simulation";
import { findMove } from "./find-move.ts";
import { stepsMovedBy } from "./script-moves.ts";
import type { Table } from "./table.ts";

/** A position, and what to press for it. */
export type Play = { readonly position: Position; readonly script: readonly string[] };

/**
 * Follows a script until it ends or the game does. `problem` says why it could not go on. The run must already have the
 * script's values of inputs.
 */
export function follow(
  table: Table,
  steps: readonly PlayStep[],
  onMove?: (play: Play) => void,
): Play & { readonly problem: string | null } {
  const script: string[] = [];
  let position = table.start;
  let chosen: number | undefined;
  const stuck = (entry: string, reason: string) => ({
    position,
    script,
    problem: `“${entry}” is impossible. ${reason}`,
  });
  for (const entry of steps.filter((step) => typeof step === "string")) {
    if (["won", "threw"].includes(outcomeOf(position))) break;
    if (stepsMovedBy(entry) !== 0) {
      chosen = (chosen ?? restingStep(position)) + stepsMovedBy(entry);
      if (position.story.steps[chosen] === undefined) return stuck(entry, "The scene has no such step.");
    } else {
      const choice = findMove(position, entry, chosen);
      const next = typeof choice === "string" ? choice : table.move(position, choice.offer);
      if (typeof next === "string") return stuck(entry, next);
      position = next;
      onMove?.({ position, script: [...script, entry] });
      chosen = undefined;
    }
    script.push(entry);
  }
  return { position, script, problem: null };
}
