import { type LessonIR, lessonRunBy, piecesOf } from "@lightcone/mdx";
import { createNotebook, type Notebook } from "@lightcone/cells";
import type { RunRequest } from "@lightcone/cells/runtime";

/** The request that runs each cell after those that it needs. A scene runs the starter of the exercise that names it. */
export function cellRequests(lesson: LessonIR, cells: Notebook): RunRequest[] {
  return lesson.cells.map(({ id, seed, budget, sharesData }) => {
    const pieces = piecesOf(lessonRunBy(lesson, id));
    const isScene = lesson.exercises.some(({ scene }) => scene === id);
    const chain = (isScene ? createNotebook(pieces) : cells).getChain(id).map((each) => {
      const { source, scene } = pieces.find((piece) => piece.id === each)!;
      return { id: each, source, ...(scene && { scene, isNodeMemory: true as const }) };
    });
    return { chain, seed, budget, ...(sharesData && { sharesData }) };
  });
}
