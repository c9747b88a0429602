/** Runs, records and compares the combinations of inputs of cells with `record=choices`. */
import { rm } from "node:fs/promises";
import { combinationsOf, type Combination, type LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { createInputCell } from "@lightcone/cells";
import type { Setting } from "@lightcone/cells/input-values";
import type { CellResult, RunRequest } from "@lightcone/cells/runtime";
import { differenceFrom, type Recording } from "../compare/compare-results.ts";
import type { Problem } from "../course/problem.ts";
import { execute } from "../execute/execute.ts";
import { readOutput, recordingFile, recordingsIn, writeOutput } from "./recording.ts";
import { inCell } from "../cells/in-cell.ts";
import { changedLines, type Drift, noteOn } from "./changes.ts";
import { errorOrigin } from "../cells/cell-problems.ts";

export type ChoiceResult = Combination & { readonly result: CellResult };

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
  const chosen = inputs.map((input) => createInputCell(input, values[input.name]));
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
): Promise<Drift> {
  const record = `\`npx --no lightcone record --lesson ${lesson.slug}\``;
  const problems: Problem[] = [];
  const notes: string[] = [];
  for (const choice of choices) {
    const recorded = await readOutput(course, lesson, choice.recording);
    if (!recorded.ok) problems.push(...recorded.problems);
    else if (recorded.value === null)
      problems.push({
        ...problemOf(lesson, choice, "is not recorded", `Record it: ${record}.`),
        isUnrecorded: true,
      });
    else {
      const difference = differenceOf(recorded, choice);
      if (difference === "none") continue;
      const details = changedLines(recorded.value, contentOf(choice));
      if (difference === "presentation") {
        notes.push(noteOn(subjectOf(choice), details, record));
        continue;
      }
      const hint = `Find out why. If the new output is right, record it: ${record}.`;
      problems.push({
        ...problemOf(lesson, choice, "has another output (- recorded, + now)", hint),
        details,
      });
    }
  }
  for (const file of await leftOver(course, lesson, choices)) {
    const message = "this is the output for a combination of inputs that no cell records";
    problems.push({ file, line: 1, column: 1, message, hint: `Remove this file: ${record}.` });
  }
  return { problems, notes };
}

/** Records the combinations, and removes those that no longer exist. */
export async function writeChoices(
  course: CourseReader,
  lesson: LessonIR,
  choices: readonly ChoiceResult[],
): Promise<void> {
  for (const choice of choices) await writeOutput(course, lesson, choice.recording, contentOf(choice));
  for (const file of await leftOver(course, lesson, choices)) await rm(course.pathOf(file));
}

/** The file names its values, so that a page never shows it for others after the options have been reordered. */
export const contentOf = ({ inputs, result }: ChoiceResult) => ({ inputs, ...result });

function differenceOf(recorded: Recording, choice: ChoiceResult) {
  const { inputs } = recorded.value as { readonly inputs?: unknown };
  if (JSON.stringify(inputs) !== JSON.stringify(choice.inputs)) return "result";
  return differenceFrom({ ...recorded, hasAllPrints: true }, contentOf(choice));
}

async function leftOver(course: CourseReader, lesson: LessonIR, choices: readonly ChoiceResult[]) {
  const ids = (await recordingsIn(course, lesson, "choices")).map((name) => `choices/${name}`);
  return ids
    .filter((id) => !choices.some(({ recording }) => recording === id))
    .map((id) => recordingFile(lesson, id));
}

const cellOf = (lesson: LessonIR, { cell }: Combination) => lesson.cells.find(({ id }) => id === cell)!;

function subjectOf({ cell, inputs }: Combination): string {
  const values = Object.entries(inputs).map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  return `with ${values.join(" and ")}, cell \`${cell}\``;
}

function problemOf(lesson: LessonIR, choice: Combination, finding: string, hint: string): Problem {
  const message = `${subjectOf(choice)} ${finding}`;
  return inCell(lesson, cellOf(lesson, choice), { line: 1, column: 1 }, { message, hint });
}
