import { ancestorsOf, piecesOf, publishedSolution, type LessonIR } from "@lightcone/lessons";
import { notebook } from "@lightcone/notebook";

/** What a page needs to run the author's cells without a parser. */
export const orderOfCells = (lesson: LessonIR) => ({
  ancestors: ancestorsOf(lesson, publishedSolution),
  fitsTogether: notebook(piecesOf(lesson, publishedSolution)).problems.length === 0,
});
