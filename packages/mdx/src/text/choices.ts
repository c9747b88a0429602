/** The combinations of inputs for which a cell with `record=choices` is recorded in advance. */
import { toInputId, type InputValue } from "@lightcone/cells/inputs";
import { ancestorsOf } from "../model/lesson-code.ts";
import type { LessonCell, LessonInput, LessonIR, LessonProblem } from "../model/ir.ts";

/** A page downloads all combinations, and `check` runs them all. */
const mostCombinations = 32;

/** A cell with one value for each input that it depends on. */
export type Combination = {
  readonly cell: string;
  /** The values by the names of the inputs. */
  readonly inputs: Readonly<Record<string, InputValue>>;
  /** Its file in `recorded/`, without the extension. The lesson's own values have the cell's ordinary recording. */
  readonly recording: string;
};

/** All combinations of all cells that ask for them. */
export const combinationsOf = (lesson: LessonIR): readonly Combination[] =>
  recordedCells(lesson).flatMap(({ cell, inputs }) =>
    product(inputs.map((input) => valuesOf(input)!)).map((values) => {
      const isAsWritten = inputs.every((input, place) => input.value === values[place]);
      const indices = inputs.map((input, place) => valuesOf(input)!.indexOf(values[place]!));
      return {
        cell: cell.id,
        inputs: Object.fromEntries(inputs.map(({ name }, place) => [name, values[place]!])),
        recording: isAsWritten ? cell.id : `choices/${cell.id}.${indices.join("-")}`,
      };
    }),
  );

/** The cells whose combinations cannot be recorded. */
export const choiceProblems = (lesson: LessonIR): LessonProblem[] =>
  recordedCells(lesson).flatMap(({ cell, inputs }) => {
    const obstacle = obstacleIn(inputs);
    if (obstacle === null) return [];
    const message = `cell \`${cell.id}\` has \`record=choices\`, but ${obstacle.reason}`;
    const hint = `${obstacle.remedy}, or remove the attribute.`;
    return [{ file: lesson.file, line: cell.position.line - 1, column: 1, message, hint }];
  });

function obstacleIn(inputs: readonly LessonInput[]): { reason: string; remedy: string } | null {
  if (inputs.length === 0)
    return { reason: "it depends on no input", remedy: "Use a `Choice` or a `Toggle` in it" };
  const other = inputs.find((input) => valuesOf(input) === null);
  if (other !== undefined)
    return {
      reason: `it depends on the input \`${other.name}\`, which is neither a \`Choice\` nor a \`Toggle\``,
      remedy: "Make that input a `Choice` of a few values",
    };
  const count = inputs.reduce((all, input) => all * valuesOf(input)!.length, 1);
  if (count <= mostCombinations) return null;
  const names = inputs.map(({ name }) => `\`${name}\``).join(", ");
  return {
    reason: `its inputs (${names}) have ${count} combinations, and the limit is ${mostCombinations}`,
    remedy: "Use fewer inputs or options",
  };
}

/** The site asks for the combinations of all lessons whenever it serves those of one, and would parse their cells each time. */
const knownAncestors = new WeakMap<LessonIR, ReturnType<typeof ancestorsOf>>();

function recordedCells(lesson: LessonIR): { cell: LessonCell; inputs: readonly LessonInput[] }[] {
  const cells = lesson.cells.filter(({ recordsChoices }) => recordsChoices);
  if (cells.length === 0) return []; // most lessons need not be parsed
  const ancestors = knownAncestors.get(lesson) ?? ancestorsOf(lesson);
  knownAncestors.set(lesson, ancestors);
  return cells.map((cell) => ({
    cell,
    inputs: lesson.inputs.filter(({ name }) => ancestors[cell.id]!.includes(toInputId(name))),
  }));
}

/** Null if the input has too many values to list. */
function valuesOf(input: LessonInput): readonly InputValue[] | null {
  if (input.kind === "choice") return input.options;
  return input.kind === "toggle" ? [false, true] : null;
}

const product = (lists: readonly (readonly InputValue[])[]): InputValue[][] =>
  lists.reduce<InputValue[][]>(
    (rows, list) => rows.flatMap((row) => list.map((value) => [...row, value])),
    [[]],
  );
