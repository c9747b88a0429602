/** Runs, records and compares the combinations of inputs of cells with `record=choices`. */
import { mkdir, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { combinationsOf, type Combination, type LessonIR } from "@lightcone/lessons";
import type { CourseReader } from "@lightcone/lessons/load";
import { inputCell } from "@lightcone/notebook";
import type { Setting } from "@lightcone/notebook/input-values";
import type { CellResult, RunRequest } from "@lightcone/runtime";
import { writeIfChanged } from "../course/files.ts";
import type { Problem } from "../course/problem.ts";
import { execute } from "../execute/execute.ts";
import { differenceFrom, formatRecording, readOutput, recordingFile, recordingsIn } from "./recording.ts";
import { inCell } from "../cells/in-cell.ts";
import { diffLines, showDiff } from "./line-diff.ts";
import { errorOrigin } from "../cells/cell-problems.ts";

export type ChoiceResult = Combination & { readonly result: CellResult };

const mostLines = 20;

/** The results of the cells in `requests`, for all values other than the lesson's own. */
export async function runChoices(
  lesson: LessonIR,
  requests: readonly RunRequest[],
  options: Parameters<typeof execute>[1],
): Promise<ChoiceResult[]> {
  const requestOf = new Map(requests.map((request) => [request.chain.at(-1)!.id, request]));
  const combinations = combinationsOf(lesson).filter(
    ({ cell, recording }) => recording !== cell && requestOf.has(cell),
  );
  if (combinations.length === 0) return [];
  const changed = combinations.map(({ cell, inputs }) => {
    const request = requestOf.get(cell)!;
    return withInputs(request, lesson.inputs, inputs);
  });
  const results = await execute(changed, options);
  return combinations.map((combination, place) => ({ ...combination, result: results[place]! }));
}

/** A request with other values for some inputs. */
export function withInputs(request: RunRequest, inputs: LessonIR["inputs"], values: Setting): RunRequest {
  const chosen = inputs.map((input) => inputCell(input, values[input.name]));
  return { ...request, chain: request.chain.map((own) => chosen.find(({ id }) => id === own.id) ?? own) };
}

/** A reader would get these errors just by choosing. */
export const choiceFailures = (lesson: LessonIR, choices: readonly ChoiceResult[]): Problem[] =>
  choices.flatMap((choice) => {
    const { error } = choice.result;
    const { expectThrows } = cellOf(lesson, choice);
    if (error === null || (expectThrows !== null && error.message.includes(expectThrows))) return [];
    const hint = "Correct the cell, so that it works with every combination of its inputs.";
    return [{ ...problemOf(lesson, choice, `fails: ${error.message}`, hint), cause: errorOrigin(error) }];
  });

/** The differences between the recorded combinations and the current ones. */
export async function choiceDrift(
  course: CourseReader,
  lesson: LessonIR,
  choices: readonly ChoiceResult[],
): Promise<Problem[]> {
  const record = `\`npx --no lightcone record --lesson ${lesson.slug}\``;
  const problems: Problem[] = [];
  for (const choice of choices) {
    const recorded = await readOutput(course, lesson, choice.recording);
    if (!recorded.ok) problems.push(...recorded.problems);
    else if (recorded.value === null)
      problems.push({
        ...problemOf(lesson, choice, "is not recorded", `Record it: ${record}.`),
        isUnrecorded: true,
      });
    else if ((await differenceOf(course, lesson, recorded.value, choice)) === "result") {
      const before = formatRecording(recorded.value as object).split("\n");
      const now = formatRecording(contentOf(choice)).split("\n");
      const hint = `Find out why. If the new output is right, record it: ${record}.`;
      const problem = problemOf(lesson, choice, "has another output (- recorded, + now)", hint);
      problems.push({ ...problem, details: showDiff(diffLines(before, now), mostLines) });
    }
  }
  for (const file of await leftOver(course, lesson, choices)) {
    const message = "this is the output for a combination of inputs that no cell records";
    problems.push({ file, line: 1, column: 1, message, hint: `Remove this file: ${record}.` });
  }
  return problems;
}

/** Records the combinations, and removes those that no longer exist. */
export async function writeChoices(
  course: CourseReader,
  lesson: LessonIR,
  choices: readonly ChoiceResult[],
): Promise<void> {
  for (const choice of choices) {
    const before = await readOutput(course, lesson, choice.recording);
    const isRecorded = before.ok && before.value !== null;
    if (isRecorded && (await differenceOf(course, lesson, before.value, choice)) === "none") continue;
    const path = course.pathOf(recordingFile(lesson, choice.recording));
    await mkdir(dirname(path), { recursive: true });
    await writeIfChanged(path, formatRecording(contentOf(choice)));
  }
  for (const file of await leftOver(course, lesson, choices)) await rm(course.pathOf(file));
}

/** The file names its values, so that a page never shows it for others after the options have been reordered. */
export const contentOf = ({ inputs, result }: ChoiceResult) => ({ inputs, ...result });

async function differenceOf(course: CourseReader, lesson: LessonIR, recorded: unknown, choice: ChoiceResult) {
  const { inputs, ...result } = recorded as { readonly inputs?: unknown };
  if (JSON.stringify(inputs) !== JSON.stringify(choice.inputs)) return "result";
  return differenceFrom(course, lesson, result, choice.result, true);
}

async function leftOver(course: CourseReader, lesson: LessonIR, choices: readonly ChoiceResult[]) {
  const ids = (await recordingsIn(course, lesson, "choices")).map((name) => `choices/${name}`);
  return ids
    .filter((id) => !choices.some(({ recording }) => recording === id))
    .map((id) => recordingFile(lesson, id));
}

const cellOf = (lesson: LessonIR, { cell }: Combination) => lesson.cells.find(({ id }) => id === cell)!;

function problemOf(lesson: LessonIR, choice: Combination, finding: string, hint: string): Problem {
  const values = Object.entries(choice.inputs).map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  const message = `with ${values.join(" and ")}, cell \`${choice.cell}\` ${finding}`;
  return inCell(lesson, cellOf(lesson, choice), { line: 1, column: 1 }, { message, hint });
}
