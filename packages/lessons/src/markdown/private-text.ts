/** The parts of a note that its readers must never get. */
import { visit } from "unist-util-visit";
import type { Tree, TreeNode } from "../tree.ts";
import { comments, lineBreaksOf } from "./tags.ts";

const rangeOf = ({ position }: TreeNode) => [position!.start.offset!, position!.end.offset!] as const;

/** The text without comments, and without unused definitions, which serve as comments too: `[//]: # (ask the room)`. */
export function publicText(tree: Tree, text: string): string {
  const used = new Set<string>();
  visit(tree, (node) => {
    if ("identifier" in node && node.type.endsWith("Reference")) used.add(node.identifier);
  });
  let [kept, from] = ["", 0];
  visit(tree, (node) => {
    const isUnused = "identifier" in node && !used.has(node.identifier);
    if (node.type !== "html" && !isUnused) return;
    const [start, end] = rangeOf(node);
    if (start < from) return;
    kept += text.slice(from, start) + (isUnused ? "" : text.slice(start, end).replace(comments, ""));
    from = end;
  });
  return kept + text.slice(from);
}

/** The text with spaces in place of its code. */
export function withoutCode(tree: Tree, text: string): string {
  let [kept, from] = ["", 0];
  visit(tree, ["code", "inlineCode"], (node) => {
    const [start, end] = rangeOf(node);
    kept += text.slice(from, start) + " ".repeat(end - start);
    from = end;
  });
  return kept + text.slice(from);
}

/** Removes the comments of a text that was meant as MDX. `prose` is the text without its code. */
export function withoutMdxComments(text: string, prose: string): string {
  let [kept, from] = ["", 0];
  for (const { 0: comment, index } of prose.matchAll(/\{\s*\/\*[^]*?(?:\*\/\s*\}|$)/g)) {
    kept += text.slice(from, index) + lineBreaksOf(text.slice(index, index + comment.length));
    from = index + comment.length;
  }
  return kept + text.slice(from);
}
