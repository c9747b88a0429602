/** Replays the stored attempts at the rounds with a proof. The opponent must refute each. */
import { dirname } from "node:path";
import type { StoredGoal } from "@lightcone/diagrams/game";
import { type ExerciseSource, type LessonIR, piecesOf } from "@lightcone/mdx";
import type { LessonRepair } from "@lightcone/mdx/repair";
import { createNotebook } from "@lightcone/cells";
import type { CellResult } from "@lightcone/cells/runtime";
import { cellRequests } from "../cells/cell-requests.ts";
import { executeOptions, type OpenContext } from "../cells/context.ts";
import type { Problem } from "../course/problem.ts";
import { execute } from "../execute/execute.ts";
import { type GamePicture, gamesIn } from "./game.ts";
import { judgeRepair } from "./judge-repair.ts";

type Round = { readonly cell: string; readonly picture: GamePicture; readonly goal: StoredGoal };

export async function checkRepairs(
  context: OpenContext,
  lesson: LessonIR,
  results: readonly CellResult[],
): Promise<Problem[]> {
  const problems = typeProblems(context, lesson);
  for (const repair of lesson.repairs ?? []) {
    const round = roundIn(results.find(({ cell }) => cell === repair.game)!);
    const misfit = folderProblem(repair, round);
    if (misfit !== null) problems.push(misfit);
    if (misfit !== null || round === undefined) continue;
    for (const answer of answersOf(repair, context.quick && !context.again)) {
      if (problems.some(({ file }) => file === answer.file)) continue;
      const problem = await answerProblem(context, lesson, round, answer);
      if (problem !== null) problems.push({ ...problem, scene: repair.game, stage: "plays" });
    }
  }
  return problems;
}

/** As for an exercise, a quick check judges only the first wrong answer. */
export const answersOf = ({ wrong }: LessonRepair, isQuick = false): readonly ExerciseSource[] =>
  isQuick ? wrong.slice(0, 1) : wrong;

/** The cell's first game with a second round. */
function roundIn({ cell, outputs }: CellResult): Round | undefined {
  return gamesIn(outputs).flatMap((picture) => {
    const goal = goalOf(picture);
    return goal?.repair ? { cell, picture, goal } : [];
  })[0];
}

/** Any run of a picture can supply its second round. */
function goalOf({ goal, goals }: GamePicture): StoredGoal | undefined {
  const repair = goals.find((one) => one?.repair)?.repair;
  return goal && { ...goal, ...(repair && { repair }) };
}

const inFile = (
  { file }: Pick<Problem, "file">,
  message: string,
  hint: string,
  details: readonly string[] = [],
): Problem => ({ file, line: 1, column: 1, message, hint, details });

function typeProblems({ typeCheck, course }: OpenContext, lesson: LessonIR): Problem[] {
  const answers = (lesson.repairs ?? []).flatMap((repair) => answersOf(repair));
  if (answers.length === 0) return [];
  const asides = answers.map(({ file, text }) => ({ id: file, source: text }));
  return typeCheck(createNotebook(piecesOf(lesson)), dirname(course.pathOf(lesson.file)), asides)
    .filter(({ cell }) => asides.some(({ id }) => id === cell))
    .map(({ cell: file, code, message, hint, ...rest }) => ({
      ...rest,
      file,
      message: `${code}: ${message}`,
      hint: hint ?? "Correct the code.",
    }));
}

function folderProblem(repair: LessonRepair, round: Round | undefined): Problem | null {
  const { game, solution, right, explanation } = repair;
  if (round === undefined) {
    const hint =
      "Give its goal a `repair` with a `proof`, or name the folder after the cell that shows the game.";
    return inFile(repair, `the cell \`${game}\` shows no game with a second round`, hint);
  }
  const { exercise, proof } = round.goal.repair!;
  const subject = `the second round of \`${game}\``;
  if (exercise !== undefined)
    return inFile(
      repair,
      `${subject} is an exercise`,
      `Keep its answers in exercises/${exercise}, and remove this folder.`,
    );
  if (proof === undefined)
    return inFile(
      repair,
      `${subject} has no \`proof\`, so only an exercise can judge its repairs`,
      `Move these files to the folder of an exercise with scene="${game}".`,
    );
  const impossible = solution ?? right[0] ?? explanation;
  return impossible
    ? inFile(
        impossible,
        `${subject} has a proof that no repair exists`,
        "Keep only hints.md and wrong-NAME.ts.",
      )
    : null;
}

async function answerProblem(
  context: OpenContext,
  lesson: LessonIR,
  { cell, picture, goal }: Round,
  answer: ExerciseSource,
): Promise<Problem | null> {
  const id = goal.repair!.cell ?? cell;
  const subject = `this wrong repair of \`${cell}\``;
  const unjudged = (details: readonly string[]) =>
    inFile(
      answer,
      `${subject} cannot be judged`,
      `Write the whole text of the cell \`${id}\`. It must run without an error.`,
      details,
    );
  const original = lesson.cells.find((one) => one.id === id)?.source;
  if (original === undefined) return unjudged([`The lesson has no cell \`${id}\`.`]);
  const repaired = {
    ...lesson,
    cells: lesson.cells.map((one) => (one.id === id ? { ...one, source: answer.text } : one)),
  };
  const cells = createNotebook(piecesOf(repaired));
  const known = createNotebook(piecesOf(lesson)).problems;
  const added = cells.problems.filter((one) => !known.some(({ cell }) => cell === one.cell));
  if (added.length > 0)
    return unjudged(added.map((one) => `Line ${one.line} of \`${one.cell}\`: ${one.message}`));
  if (!cells.getChain(cell).includes(id)) return unjudged(["The game uses nothing that this file defines."]);
  const request = cellRequests(repaired, cells).find(({ chain }) => chain.at(-1)!.id === cell)!;
  const options = await executeOptions(context);
  // As on the page, the runs and the goal are those of the repaired code.
  const { outputs, error } = (await execute([request], options))[0]!;
  const edited = gamesIn(outputs).find(({ shown }) => shown === picture.shown);
  const editedGoal = edited && goalOf(edited);
  if (error || !edited || !editedGoal)
    return unjudged([error?.message ?? "The cell no longer shows the game."]);
  const game = { ...edited, request, inputs: lesson.inputs };
  const { kind, details } = await judgeRepair(game, editedGoal, options);
  if (kind === "broken") return unjudged(details);
  if (kind === "refuted") return null;
  return inFile(
    answer,
    `${subject} survives the opponent`,
    `Allow the \`moves\` and \`faults\` that break it, or ${goal.hasChecks ? "add a check or a case" : "make the duty stricter"}.`,
  );
}
