/** Checks the scenes of a lesson whose cells have run. `record` does this only to explain a failure, so it never blocks a recording. */
import { type LessonIR } from "@lightcone/mdx";
import { toInputId, createNotebook } from "@lightcone/cells";
import type { CellResult } from "@lightcone/cells/runtime";
import { failedOptionsIn } from "../cells/cell-problems.ts";
import { cellRequests } from "../cells/cell-requests.ts";
import { executeOptions, type OpenContext } from "../cells/context.ts";
import { warningProblem } from "../cells/run-warnings.ts";
import { isOwnCourse } from "../course/own-course.ts";
import { asError, type Problem } from "../course/problem.ts";
import { piecesOf } from "../exercises/judge-request.ts";
import { endingLines } from "./ending-lines.ts";
import { type Finding, placed } from "../cells/finding.ts";
import { gamesIn } from "./game.ts";
import { lessonNameFindings, roundFindings } from "./names.ts";
import { playGame } from "./play-game.ts";
import { sequenceFindings } from "./sequence-findings.ts";
import { spoiledStart } from "./spoiled-start.ts";
import type { Unheard } from "./unheard.ts";

/** The quick tests of our own course search nothing, so they would not play such a game at all. One with checks is always searched. */
const unsolved: Finding = {
  at: ["goal"],
  message: "the game has no solution",
  hint: "Write a winning play as `solution`. `check --endings` lists the plays that it finds.",
};

export async function checkGames(
  context: OpenContext,
  lesson: LessonIR,
  results: readonly CellResult[],
): Promise<{ problems: Problem[]; endings: string[]; unheard: Unheard }> {
  const unheard: Unheard = new Map();
  const problems: Problem[] = [];
  const endings: string[] = [];
  const scenes = results.filter(
    ({ outputs }) =>
      gamesIn(outputs).length + failedOptionsIn(outputs).length + sequenceFindings(outputs).length > 0,
  );
  if (scenes.length === 0) return { problems, endings, unheard };
  const requests = cellRequests(lesson, createNotebook(piecesOf(lesson)));
  const options = await executeOptions(context);
  // A guide has the rules of any course, and its check always searches.
  const isOwn = isOwnCourse(context.course) && !lesson.isGuide;
  const depth = {
    searches: !context.quick || context.again === true,
    listsEndings: context.endings === true,
  };
  for (const { cell, outputs } of scenes) {
    const request = requests.find(({ chain }) => chain.at(-1)!.id === cell)!;
    const ids = request.chain.map(({ id }) => id).reverse();
    const cells = ids.flatMap((id) => lesson.cells.filter((one) => one.id === id));
    const inputs = lesson.inputs.filter(({ name }) => ids.includes(toInputId(name)));
    const findings = failedOptionsIn(outputs).map(({ option, message }): Finding => ({
      at: [option],
      message,
      stage: option === "checks" ? "checks" : "plays",
      hint: `Correct \`${option}\`.`,
    }));
    findings.push(...sequenceFindings(outputs));
    for (const picture of gamesIn(outputs)) {
      const game = {
        ...picture,
        request,
        inputs,
        hasOwnLabels: lesson.translation?.areas["scene"] !== undefined,
        starterFile: lesson.exercises.find(({ scene }) => scene === cell)?.start.file,
      };
      const played = await playGame(game, depth, options);
      const warnings = played.trials.flatMap((trial) => trial.warnings);
      problems.push(...warnings.map((warning) => warningProblem(lesson, cells[0]!, warning)));
      unheard.set(cell, played.trials[0]?.requestsToCrashedNodes ?? []);
      findings.push(
        ...lessonNameFindings(game, lesson),
        ...roundFindings(game, cell, lesson),
        ...played.findings,
      );
      if (isOwn && game.goal !== undefined && !game.goal.solution && !game.goal.hasChecks)
        findings.push(unsolved);
      if (depth.listsEndings) endings.push(...endingLines(cell, game, played.trials));
    }
    // Runs side by side usually share their mistakes.
    const distinct = [...new Map(findings.map((one) => [one.message, one])).values()];
    const found = distinct.map((finding) => placed(lesson, cells, finding));
    const spoiled = await spoiledStart(lesson, cells[0]!, { outputs, request }, options);
    if (spoiled !== null) found.push({ ...spoiled, stage: "targets" });
    for (const one of found) {
      const problem: Problem = { stage: "plays", scene: cell, ...one };
      problems.push(isOwn ? asError(problem) : problem);
    }
  }
  return { problems, endings, unheard };
}
