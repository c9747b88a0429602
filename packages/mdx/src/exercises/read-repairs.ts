/** Reads the folder `repairs` of a lesson. Only a run shows which cells have a second round, so `check` verifies that. */
import { didYouMean } from "../diagnostics/nearest.ts";
import type { LessonCell, LessonProblem, Notation } from "../model/ir.ts";
import { openAnswerFolder, readAnswers } from "./answer-folder.ts";
import type { ExerciseFiles } from "../model/exercises.ts";
import type { LessonRepair } from "../model/repair.ts";

type Lesson = {
  readonly file: string;
  readonly cells: readonly LessonCell[];
  readonly files: ExerciseFiles;
  readonly notation: Notation;
  /** Whether a cell with a broken fence may have this id. */
  readonly mayBeCell: (id: string) => boolean;
};

/** A folder with this name may also contain pictures or other lessons, so only these files count as misplaced. */
const answerPath = /^repairs\/(?:([^/]+)\/)?(?:(?:solution|(?:right|wrong)-[^/]+)\.ts|hints\.md)$/;

export function readRepairs({ file, cells, files, notation, mayBeCell }: Lesson) {
  const base = file.replace(/[^/]+$/, "");
  const ids = cells.map(({ id }) => id);
  const repairs: LessonRepair[] = [];
  const problems = misplacedAnswers({ files, mayBeCell }, ids, base);
  for (const game of ids) {
    const folder = openAnswerFolder(files, "repair", game, base);
    const { own, sourceOf } = folder;
    if (own.length === 0) continue;
    const { answers, problems: inFiles } = readAnswers(folder, notation);
    const solution = own.includes("solution.ts") && { solution: sourceOf("solution.ts") };
    repairs.push({ game, file: sourceOf(own[0]!).file, ...solution, ...answers });
    problems.push(...inFiles);
  }
  return { repairs, problems };
}

/** One problem for each folder. */
function misplacedAnswers(
  { files, mayBeCell }: Pick<Lesson, "files" | "mayBeCell">,
  ids: readonly string[],
  base: string,
): LessonProblem[] {
  const problems = new Map<string, LessonProblem>();
  for (const path of Object.keys(files).sort()) {
    const [match, folder = ""] = answerPath.exec(path) ?? [];
    if (match === undefined || ids.includes(folder) || mayBeCell(folder)) continue;
    const isLoose = folder === "";
    problems.set(folder, {
      file: base + path,
      line: 1,
      column: 1,
      message: isLoose
        ? "this file is not in the folder of a game"
        : `the lesson has no cell for the folder repairs/${folder}`,
      hint: `${isLoose ? "" : didYouMean(folder, ids)}Use the folder repairs/ID, with the id of the cell that shows the game.`,
    });
  }
  return [...problems.values()];
}
