/**
 * Only the parser can distinguish `[\@id]` and `\[@id]` from a citation, because the tree has no escapes. So it ends the text node
 * inside such brackets, and adds an empty one, which keeps the two halves apart.
 */
import type { Data, Processor } from "unified";
import { visit } from "unist-util-visit";
import type { Tree, TreeNode } from "../model/tree.ts";

type Extension = Exclude<NonNullable<Data["fromMarkdownExtensions"]>[number], unknown[]>;
type Text = Extract<TreeNode, { type: "text" }>;
type Point = NonNullable<Text["position"]>["start"];

/** The place directly before an escaped `@`, or directly after an escaped `[`. */
type Cut = { readonly character: "@" | "["; readonly index: number; readonly point: Point };

/** `offset` is that of the node at its first escape. The node of a task's item loses its first space later. */
const escapes = new WeakMap<TreeNode, { readonly offset: number; readonly cuts: Cut[] }>();

export const isSeparator = (node: TreeNode | undefined): boolean =>
  node?.type === "text" && node.value === "";

/** A plugin. Its step must come before that of GitHub's links, which replaces text nodes. */
export function escapedCitations(this: Processor): void {
  (this.data().fromMarkdownExtensions ??= []).unshift(extension);
}

const extension: Extension = {
  exit: {
    characterEscape(token) {
      const character = this.sliceSerialize(token).at(-1);
      if (character !== "@" && character !== "[") return;
      const parent = this.stack.at(-1)!;
      const node = "children" in parent ? parent.children.at(-1) : undefined;
      if (node?.type !== "text") return;
      const known = escapes.get(node) ?? { offset: node.position!.start.offset!, cuts: [] };
      const back = character === "@" ? 1 : 0;
      const { line, column, offset } = token.end;
      const point = { line, column: column - back, offset: offset - back };
      known.cuts.push({ character, index: node.value.length - back, point });
      escapes.set(node, known);
    },
  },
  transforms: [separateAll],
};

function separateAll(tree: Tree): void {
  visit(tree, (node) => {
    const children: readonly TreeNode[] = "children" in node ? node.children : [];
    if (children.some((child) => escapes.has(child)))
      Object.assign(node, { children: children.flatMap(piecesOf) });
  });
}

function piecesOf(node: TreeNode): TreeNode[] {
  const known = escapes.get(node);
  if (known === undefined || node.type !== "text") return [node];
  const { start, end } = node.position!;
  const cuts = known.cuts
    .map((cut) => ({ ...cut, index: cut.index - (start.offset! - known.offset) }))
    .filter((cut) => isInCitation(node.value, cut));
  const pieces: Text[] = [];
  let from = { index: 0, point: start };
  for (const to of [...cuts, { index: node.value.length, point: end }]) {
    if (pieces.length > 0) pieces.push(textBetween(from.point, from.point, ""));
    pieces.push(textBetween(from.point, to.point, node.value.slice(from.index, to.index)));
    from = to;
  }
  return pieces;
}

const textBetween = (start: Point, end: Point, value: string): Text => ({
  type: "text",
  value,
  position: { start: { ...start }, end: { ...end } },
});

/** Other escapes, as in `\[!NOTE]` and `ann\@example.org`, leave their text whole. The lengths are the limits of `brackets`. */
const isInCitation = (text: string, { character, index }: Cut): boolean =>
  character === "["
    ? /^[^[\]]*@/.test(text.slice(index, index + 201))
    : /\[(?:[^[\]]*[\s;-])?$/.test(text.slice(Math.max(0, index - 1202), index));
