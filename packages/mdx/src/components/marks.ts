/** Reading a lesson leaves marks in its tree, from which the compiler makes the elements for the page. */
import { visit } from "unist-util-visit";
import type { MdxElement } from "../text/elements.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import type { DataRead } from "../model/components.ts";

/** The element that the page shows in place of an author's element, or of code in braces. */
type Mark = {
  readonly name: string;
  /** The attributes that the server can evaluate. */
  readonly attributes: MdxElement["attributes"];
  readonly reads: readonly DataRead[];
  readonly isInline: boolean;
};

/** The element for a value in a sentence. No component of an author begins with an underscore. */
export const valueElement = "_Value";

export const markOf = ({ data }: TreeNode): Mark | undefined => (data as { own?: Mark } | undefined)?.own;

export function setMark(node: TreeNode, own: Mark): void {
  node.data = Object.assign(node.data ?? {}, { own });
}

/** The name in messages of a component that stands for one place in the text, such as `Rule$2`. */
export const writtenName = (name: string): string => name.replace(/\$\d+$/, "").replace(/^_Code$/, "{...}");

/** Replaces the marked nodes. An element that reads data gets the attribute `_reads`, with JSON. */
export function applyMarks(tree: Tree): void {
  visit(tree, (node) => {
    const mark = markOf(node);
    if (mark === undefined) return;
    const { name, attributes, reads, isInline } = mark;
    const value = JSON.stringify({ reads, isInline });
    Object.assign(node, {
      type: node.type.includes("Flow") ? "mdxJsxFlowElement" : "mdxJsxTextElement",
      name,
      attributes: [
        ...attributes,
        ...(reads.length > 0 ? [{ type: "mdxJsxAttribute", name: "_reads", value }] : []),
      ],
      children: "children" in node ? node.children : [],
    });
  });
}
