/** Comments that Markdown takes for content: those of Mermaid, and those in the description or title of a picture or link. */
import { visit } from "unist-util-visit";
import type { Tree, TreeNode } from "../model/tree.ts";

/** In both patterns, the group is the comment. Mermaid's directives and labels may contain `%%` too. */
const inDiagram = /%%\{[^]*?(?:\}\s*%%|$)|"[^"\n]*"|\[[^[\]\n]*\]|\([^()\n]*\)|(?<![^\s>;\])}])(%%.*)/g;
const inAttribute = /(<!--(?:(?!<!--)[^])*?-->|\{\/\*(?:(?!\{\/\*)[^])*?\*\/\})/g;
/** MDX drops the braces of an expression in a description. */
const inMdxDescription = /\/\*(?:(?!\/\*)[^])*?\*\//g;

const isDiagram = (node: TreeNode) => node.type === "code" && /^\W*mermaid\b/i.test(node.lang ?? "");

/** The places of these comments in the text of a tree. */
export function innerComments(tree: Tree, text: string): { start: number; end: number }[] {
  const ranges: { start: number; end: number }[] = [];
  visit(tree, (node) => {
    if (!isDiagram(node) && !("alt" in node) && !("title" in node && node.title !== null)) return;
    const from = node.position?.start.offset ?? 0;
    const source = text.slice(from, node.position?.end.offset ?? 0);
    for (const { 1: comment, index } of source.matchAll(isDiagram(node) ? inDiagram : inAttribute))
      if (comment) ranges.push({ start: from + index, end: from + index + comment.length });
  });
  return ranges;
}

export function removeInnerComments(tree: Tree, isMdx = false): void {
  visit(tree, (node) => {
    if (node.type === "code" && isDiagram(node))
      node.value = node.value.replace(inDiagram, (match, comment) => (comment ? "" : match));
    if ("alt" in node && node.alt)
      node.alt = node.alt.replace(isMdx ? inMdxDescription : inAttribute, "").trim();
    if ("title" in node && node.title) node.title = node.title.replace(inAttribute, "").trim();
  });
}
