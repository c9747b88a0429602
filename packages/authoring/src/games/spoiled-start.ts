/** Explains a game whose checks already fail without a move. */
import { type LessonCell, type LessonIR, lessonRunBy } from "@lightcone/mdx";
import type { CellResult, RunRequest } from "@lightcone/cells/runtime";
import { type Execution, readExecution } from "@lightcone/simulation";
import { inCell, inPiece } from "../cells/in-cell.ts";
import { drawnRuns } from "../cells/lost-captions.ts";
import type { Problem } from "../course/problem.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { misdirectedIn, refusalProblem } from "../exercises/refused-request.ts";

/** The request without a route or the exception in such a run, if it has one. */
export async function spoiledStart(
  lesson: LessonIR,
  scene: LessonCell,
  { outputs, request }: { readonly outputs: CellResult["outputs"]; readonly request: RunRequest },
  options: ExecuteOptions,
): Promise<Problem | null> {
  const run = (drawnRuns(outputs) as Pick<Execution, "appearance">[]).find(
    ({ appearance }) => appearance?.goal && appearance.checks?.some(({ failure }) => failure),
  );
  if (run === undefined) return null;
  const refused = misdirectedIn(readExecution(run)!);
  const starter = lesson.exercises.find((exercise) => exercise.scene === scene.id)?.start;
  if (refused !== undefined) return refusalProblem(lesson, scene, refused, starter?.file);

  const [again] = await execute([{ ...request, listsHandlerErrors: true }], options);
  const [error] = again!.outputs.flatMap((output) => (output.kind === "shown" && output.handlerErrors) || []);
  if (error === undefined) return null;
  const words = {
    message: `${error.node} throws before any move is made: ${error.message}`,
    details: [`The scene \`${scene.id}\` then fails a check.`],
    hint: "Correct this code.",
  };
  const [place] = error.places;
  const atOrigin =
    place && inPiece(lessonRunBy(lesson, scene.id), place.cell, { line: place.line, column: 1 }, words);
  return atOrigin ?? inCell(lesson, scene, { line: 1, column: 1 }, words);
}
