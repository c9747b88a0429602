import { visit } from "unist-util-visit";
import type { Tree } from "../model/tree.ts";

/** A remark plugin that makes the empty cells in the head of a table plain cells. Screen readers would announce a header without a name. */
export const emptyHeaders = () => (tree: Tree) =>
  visit(tree, "table", ({ children: [head] }) => {
    for (const cell of head?.children ?? [])
      if (cell.children.every((child) => child.type === "text" && child.value.trim() === ""))
        cell.data = { ...cell.data, hName: "td" };
  });
