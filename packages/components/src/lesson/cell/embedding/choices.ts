import { parseTestId } from "@lightcone/cells/exercises";
import type { Lesson } from "../../../session/lesson.ts";

export type EmbedChoice = { readonly id: string; readonly title: string };

/**
 * The figures and exercises that a lesson offers for embedding. The test of an exercise is a cell too, but has no embed page.
 * `nameFigure` names a figure without a title by its number among the figures.
 */
export function listEmbedChoices(
  { cells, exercises = [], silentCells = [] }: Pick<Lesson, "cells" | "exercises" | "silentCells">,
  nameFigure: (number: number) => string,
): EmbedChoice[] {
  const shown = cells.filter(({ id }) => parseTestId(id) === null && !silentCells.includes(id));
  const figures = shown.filter(({ id }) => !exercises.some((exercise) => exercise.id === id));
  return shown.map((cell) => ({ id: cell.id, title: cell.title ?? nameFigure(figures.indexOf(cell) + 1) }));
}
