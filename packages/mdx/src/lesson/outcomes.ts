/** An `<Outcome>` waits for the prediction or the game of a cell, which the reader must have passed. */
import { visit } from "unist-util-visit";
import { suggest } from "../diagnostics/nearest.ts";
import { startOf } from "../diagnostics/problem.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import type { Tree } from "../model/tree.ts";
import { isElement, readElement } from "../text/elements.ts";

type Lesson = {
  readonly file: string;
  readonly cells: readonly LessonCell[];
  /** Whether a cell with a broken fence may have this id. */
  readonly mayBeCell: (id: string) => boolean;
};

export function outcomeProblems(tree: Tree, { file, cells, mayBeCell }: Lesson): LessonProblem[] {
  const problems: LessonProblem[] = [];
  visit(tree, (node) => {
    if (!isElement(node)) return;
    if (node.name !== "Outcome") return;
    // Another check reports an attribute that is missing or empty.
    const attribute = node.attributes.find((one) => "name" in one && one.name === "of");
    if (!attribute?.value) return;
    const report = (message: string, hint: string) =>
      void problems.push({ file, ...startOf(attribute), message, hint });

    const id = readElement(node, file).values["of"];
    if (typeof id !== "string") return report("`of` must be the id of a cell", 'Write `of="..."`.');
    if (id.trim() === "" || mayBeCell(id)) return;
    const cell = cells.find((one) => one.id === id);
    const ids = cells.map((one) => one.id);
    if (cell === undefined) report(`there is no cell \`${id}\``, suggest(id, ids));
    else if (cell.position.line > node.position!.start.line)
      report(`cell \`${id}\` comes after its outcome`, "Move the outcome below the cell.");
  });
  return problems;
}
