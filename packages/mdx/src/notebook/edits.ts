/** Changes the prose of a text and leaves its code and formulas as they are. */
import { visit } from "unist-util-visit";
import { isPrice } from "../text/markdown-marks.ts";
import { parseMarkdown } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { textExcess } from "./markup-limits.ts";
import { withinDepth } from "./parse-text.ts";

/** Replaces the characters from `start` up to `end`. */
export type Edit = { readonly start: number; readonly end: number; readonly text: string };

/** Applies edits. An edit is ignored if it begins inside an earlier one. */
export function edited(text: string, edits: readonly Edit[]): string {
  let result = "";
  let at = 0;
  for (const { start, end, text: replacement } of [...edits].sort((a, b) => a.start - b.start)) {
    if (start < at) continue;
    result += text.slice(at, start) + replacement;
    at = end;
  }
  return result + text.slice(at);
}

export const rangeOf = ({ position }: TreeNode) => ({
  start: position!.start.offset!,
  end: position!.end.offset!,
});

export type Prose = {
  readonly tree: Tree;
  /** The text with a letter in place of each character of code, of formulas and of escapes. Offsets stay the same. */
  readonly visible: string;
};

/** Reads a text as plain Markdown; null if it is beyond the limits. */
export function proseOf(text: string): Prose | null {
  const parsed = textExcess(text) === null ? withinDepth(() => ({ tree: parseMarkdown(text) })) : null;
  if (parsed === null) return null;
  const hidden: Edit[] = [];
  visit(parsed.tree, (node) => {
    const isFormula = node.type === "math" || (node.type === "inlineMath" && !isPrice(node.value));
    if (node.type !== "code" && node.type !== "inlineCode" && !isFormula) return;
    const { start, end } = rangeOf(node);
    hidden.push({ start, end, text: "x".repeat(end - start) });
  });
  return { tree: parsed.tree, visible: edited(text, hidden).replace(/\\[!-/:-@[-`{-~]/g, "xx") };
}

/** A tag of HTML or MDX. The groups are the slash of a closing tag, and the name. */
export const tags =
  /<(\/?)([A-Za-z][\w.-]*)(?:\s(?:"[^"]*"|'[^']*'|\{(?:[^{}]|\{[^{}]*\})*\}|[^<>"'{])*|\/)?>/g;
