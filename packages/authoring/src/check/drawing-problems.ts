import { shownData } from "@lightcone/diagrams/shown-data";
import type { LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Problem } from "../course/problem.ts";

/** Tries the components and sentences that read cells with the results of these cells. */
export function drawingProblems(
  { bundles }: CourseReader,
  lesson: LessonIR,
  results: readonly CellResult[],
): readonly Problem[] {
  const bundle = bundles.get(lesson.slug);
  if (bundle === undefined || !lesson.cells.some(({ sharesData }) => sharesData)) return [];
  const outputs = new Map(results.map((result) => [result.cell, result.outputs]));
  return bundle.problemsIn(lesson, (read) => shownData(outputs.get(read.name) ?? [], read));
}
