/** Finds the cells that a reader may edit to earn the mark of a round with `attacks`, although the round does not name them. */
import type { LessonCell } from "@lightcone/lessons";
import { hasRules } from "@lightcone/notebook/game-rules";
import type { Finding } from "../cells/finding.ts";
import type { Game } from "./game.ts";

/** `cells` are the game's own cell, and then those that it needs. */
export function openCellFindings({ goals }: Game, cells: readonly LessonCell[]): Finding[] {
  return goals.flatMap((goal) => {
    if (goal?.repair === undefined || goal.hasChecks) return [];
    const { cell: repaired = cells[0]!.id, exercise, proof } = goal.repair;
    const awardsMark = exercise === undefined && proof === undefined;
    if (!awardsMark || !goal.listsAttacks) return [];
    return cells
      .filter(({ id, isFolded, source }) => id !== repaired && !isFolded && !hasRules(source))
      .map(({ id }) => ({
        at: ["attacks"],
        message: `a repair of \`${repaired}\` may also change the cell \`${id}\``,
        hint: `If an edit there could hide the harm, give that cell \`code=folded\`. If it belongs to the repair, move its code into \`${repaired}\`.`,
      }));
  });
}
