/** In a table, `|` ends a cell even inside a formula, and its escape `\|` is also TeX's double bar. */
import { visit } from "unist-util-visit";
import type { LessonProblem } from "../model/ir.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { asWarning, startOf } from "../diagnostics/problem.ts";

export const barsHint =
  "In a table, write `\\lvert x \\rvert` for |x|, `\\mid` for one bar, and `\\lVert x \\rVert` for ‖x‖.";

/** Whether two cells of a row have the delimiter of a formula in their text, and not just a price. */
export const hasCutFormula = ({ children }: Extract<TreeNode, { type: "tableRow" }>): boolean =>
  children.filter((cell) =>
    cell.children.some(
      (node) => node.type === "text" && /\$(?![\d.,]+(?: |$))|\([^)]*$|^[^(]*\)/.test(node.value),
    ),
  ).length > 1;

export function tableBarWarnings(tree: Tree, file: string): LessonProblem[] {
  const warnings: LessonProblem[] = [];
  const warn = (node: TreeNode, message: string) =>
    warnings.push(asWarning({ file, ...startOf(node), message, hint: barsHint }));
  visit(tree, "table", (table) => {
    for (const row of table.children)
      if (row.children.length > table.children[0]!.children.length && hasCutFormula(row))
        warn(row, "a bar in a formula ends its cell, so the rest of this row is missing");
    visit(table, "inlineMath", (formula) => {
      if (formula.value.includes("\\|"))
        warn(formula, "the page shows `\\|` in this formula as the double bar ‖");
    });
  });
  return warnings;
}
