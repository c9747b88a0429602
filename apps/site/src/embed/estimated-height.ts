/** The height of an embed for sites that ignore its reports. If the content is higher, it scrolls. */
import type { CellResult } from "@lightcone/components";
import type { LessonCell, LessonIR } from "@lightcone/mdx";

/** Heights in CSS pixels, in a frame that is 800 pixels wide. `around` is the title, the bar, the inputs and the footer. */
const heights = { around: 220, task: 260, line: 22, picture: 420, most: 1200 } as const;

export const leastHeight = 400;

/** `id` is that of a cell or an exercise. An exercise is shown with its scene. */
export function estimatedHeight(
  { cells, exercises }: Pick<LessonIR, "cells" | "exercises">,
  id: string,
  results: ReadonlyMap<string, CellResult>,
): number {
  const exercise = exercises.find((each) => each.id === id);
  const cell = cells.find((each) => each.id === (exercise?.scene ?? id));
  const ofExercise = exercise ? heights.task + heightOfText(exercise.start.text) : 0;
  const ofCell = cell ? heightOfCell(cell, results.get(cell.id)?.outputs ?? []) : 0;
  return Math.min(heights.most, Math.max(leastHeight, heights.around + ofExercise + ofCell));
}

/** An embed shows folded code only if the cell has no output. */
function heightOfCell({ source, isFolded }: LessonCell, outputs: CellResult["outputs"]): number {
  const ofCode = isFolded && outputs.length > 0 ? 0 : heightOfText(source);
  return outputs.reduce((sum, output) => sum + heightOfOutput(output), ofCode);
}

const heightOfOutput = (output: CellResult["outputs"][number]): number =>
  output.kind === "shown" ? heights.picture : heightOfText("text" in output ? output.text : "");

const heightOfText = (text: string) => text.split("\n").length * heights.line;
