import { visit } from "unist-util-visit";
import type { Tree } from "../model/tree.ts";

/** A remark plugin that turns straight quotation marks in prose into “these”. It does not change code and formulas. */
export function quotes() {
  return (tree: Tree): void => {
    let before = "";
    visit(tree, (node) => {
      if (node.type === "paragraph" || node.type === "heading" || node.type === "tableCell") before = "";
      if (node.type === "inlineCode" || node.type === "inlineMath") before = "x";
      if (node.type !== "text") return;
      node.value = node.value.replace(/"/g, (_, place: number) =>
        /^$|[\s([]/.test(place > 0 ? node.value[place - 1]! : before) ? "“" : "”",
      );
      before = node.value.at(-1) ?? before;
    });
  };
}
