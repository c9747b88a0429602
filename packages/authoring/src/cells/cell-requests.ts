import { type LessonIR, piecesOf } from "@lightcone/lessons";
import type { Notebook } from "@lightcone/notebook";
import type { RunRequest } from "@lightcone/runtime";

/** The request that runs each cell after those that it needs. */
export function cellRequests(lesson: LessonIR, cells: Notebook): RunRequest[] {
  const sourceOf = new Map(piecesOf(lesson).map(({ id, source }) => [id, source]));
  return lesson.cells.map(({ id, seed, budget, sharesData }) => {
    const chain = cells.chainOf(id).map((each) => ({ id: each, source: sourceOf.get(each)! }));
    return { chain, seed, budget, ...(sharesData && { sharesData }) };
  });
}
