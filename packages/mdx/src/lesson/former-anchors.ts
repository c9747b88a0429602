import { anchorsOf, cellOfAnchor, replacedCellsOf } from "../model/successors.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { didYouMean } from "../diagnostics/nearest.ts";

type Anchored = Pick<LessonIR, "formerAnchors" | "headings" | "cells" | "exercises" | "questions">;

/** The mistakes in `formerAnchors`: an old anchor that is still in use, and a new one that no heading or cell has. */
export function formerAnchorProblems(
  parts: Anchored,
  { text, file }: { readonly text: string; readonly file: string },
): LessonProblem[] {
  const { formerAnchors, headings } = parts;
  const inUse = anchorsOf({ ...parts, formerAnchors: {} });
  const ids = headings.map(({ id }) => id);
  const replaced = replacedCellsOf(parts);
  const lines = text.split("\n");
  return Object.entries(formerAnchors).flatMap(([former, anchor]) => {
    const line = lines.findIndex((each) => each.trimStart().startsWith(`${former}:`)) + 1 || 1;
    const place = { file, line, column: 1 };
    if (inUse.includes(former)) {
      const owner = ids.includes(former) ? "a heading" : "the lesson";
      return [
        { ...place, message: `${owner} still has the anchor \`${former}\``, hint: "Remove this line." },
      ];
    }
    if (ids.includes(anchor) || Object.hasOwn(replaced, cellOfAnchor(former) ?? "")) return [];
    if (cellOfAnchor(anchor) !== undefined)
      return [{ ...place, ...replacementMistake(former, anchor, parts) }];
    const hint = `${didYouMean(anchor, ids)}Write the anchor of a heading in this lesson.`;
    return [{ ...place, message: `no heading has the anchor \`${anchor}\``, hint }];
  });
}

/** Why a cell's anchor cannot take the place of `former`. */
function replacementMistake(former: string, anchor: string, { cells, exercises }: Anchored) {
  const cut = cellOfAnchor(former);
  if (cut === undefined)
    return {
      message: `\`${former}\` cannot lead to a cell, because it is not the anchor of one`,
      hint: "Write the anchor of a heading in this lesson.",
    };
  if (exercises.some(({ id }) => id === cellOfAnchor(anchor)))
    return {
      message: `\`${anchor}\` belongs to an exercise, which would not get the saved edits of \`${cut}\``,
      hint: `Give the exercise the id \`${cut}\`, and remove this line.`,
    };
  const anchors = cells.map(({ id }) => `cell-${id}`);
  return {
    message: `no cell has the anchor \`${anchor}\``,
    hint: `${didYouMean(anchor, anchors)}Write the anchor of a cell or a heading in this lesson.`,
  };
}
