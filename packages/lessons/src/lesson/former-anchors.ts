import { anchorsOf } from "../model/successors.ts";
import type { LessonIR, LessonProblem } from "../model/ir.ts";
import { didYouMean } from "../diagnostics/nearest.ts";

/** The mistakes in `formerAnchors`: an old anchor that is still in use, and a new one that no heading has. */
export function formerAnchorProblems(
  parts: Pick<LessonIR, "formerAnchors" | "headings" | "cells" | "exercises" | "questions">,
  { text, file }: { readonly text: string; readonly file: string },
): LessonProblem[] {
  const { formerAnchors, headings } = parts;
  const inUse = anchorsOf({ ...parts, formerAnchors: {} });
  const ids = headings.map(({ id }) => id);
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
    if (ids.includes(anchor)) return [];
    const hint = `${didYouMean(anchor, ids)}Write the anchor of a heading in this lesson.`;
    return [{ ...place, message: `no heading has the anchor \`${anchor}\``, hint }];
  });
}
