import {
  maskCommentsAndLiterals,
  createInputCell,
  toInputId,
  createNotebook,
  parseCell,
} from "@lightcone/cells";
import type { LessonCell, LessonExercise, LessonInput } from "../model/ir.ts";

/**
 * Gives each input the cell beside whose output the page shows it: the first cell after the input whose output depends on
 * it, or else the last one before it. An input that no output depends on gets none and stays where it is in the text.
 */
export function placeInputs(
  inputs: readonly LessonInput[],
  cells: readonly LessonCell[],
  exercises: readonly Pick<LessonExercise, "id" | "solution" | "scene">[],
): readonly LessonInput[] {
  if (inputs.length === 0) return inputs;
  const answers = exercises.map(({ id, solution, scene }) => ({ id, source: solution.text, scene }));
  const related = createNotebook([...inputs.map((input) => createInputCell(input)), ...cells, ...answers]);
  return inputs.map((input) => {
    const dependents = related.getDependents(toInputId(input.name));
    const readers = cells.filter((cell) => dependents.includes(cell.id) && hasOutput(cell));
    const reader = readers.find(({ position }) => position.line > input.position.line) ?? readers.at(-1);
    return reader === undefined ? input : { ...input, cell: reader.id };
  });
}

/** Whether a cell shows something. A cell with declarations only defines names for other cells. */
function hasOutput({ source }: LessonCell): boolean {
  const parsed = parseCell(source);
  return (
    parsed.ok && (parsed.cell.lastExpression !== null || statement.test(maskCommentsAndLiterals(source)))
  );
}

/** A statement at the left margin, as in a cell that ends with a loop. */
const statement = /^(?:for|if|while)\b/m;
