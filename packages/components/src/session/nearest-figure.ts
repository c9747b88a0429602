import { isLocked } from "./accepted.ts";
import { givenIn, predictionOf } from "./answers.ts";
import { linesBetween } from "./following.ts";
import type { Lesson } from "./lesson.ts";
import type { LessonState } from "./lesson-state.ts";

/**
 * The nearest cell that shows the effect of a cell without output; undefined for any other cell. A figure that waits
 * for a prediction is the last choice.
 */
export function nearestFigure(state: LessonState, lesson: Lesson, id: string): string | undefined {
  const { cells, ancestors, silentCells = [] } = lesson;
  if (!silentCells.includes(id)) return undefined;
  const cause = cells.find((cell) => cell.id === id)!;
  // The lesson's own dependencies count, because those of the reader's code change with every typing mistake.
  const figures = cells
    .filter((cell) => !silentCells.includes(cell.id) && !isLocked(state, cell.id))
    .filter((cell) => ancestors?.[cell.id]?.includes(id))
    .sort((a, b) => linesBetween(a, cause) - linesBetween(b, cause));
  const uncovered = figures.find((figure) => {
    const question = predictionOf(lesson, figure.id);
    return question === undefined || givenIn(question, state.answers[question.id]) !== null;
  });
  return (uncovered ?? figures[0])?.id;
}
