/** Groups the first blocks of the home page. The name of the group has an underscore, so no component of an author has it. */
import type { Tree, TreeNode } from "../model/tree.ts";

export type PageLayout = {
  /** Given for the home page: the cells with output. Its text then begins with `<_Lead>`, which may hold the first. */
  readonly figures?: readonly string[];
};

type Flow = Extract<TreeNode, { type: "mdxJsxFlowElement" }>;

/** A remark plugin that runs after `lessonPlugin`. */
export function pageLayout({ figures }: PageLayout) {
  return (tree: Tree): void => {
    if (figures !== undefined) takeLead(tree, figures);
  };
}

/** The id of a cell; an empty text for any other node. */
function cellOf(node: TreeNode | undefined): string {
  const id = node?.type === "mdxJsxFlowElement" && node.name === "Cell" && node.attributes[0]?.value;
  return typeof id === "string" ? id : "";
}

/** The room beside the title is enough for one paragraph and a figure. A text that begins otherwise stays whole. */
function takeLead(tree: Tree, figures: readonly string[]): void {
  const place = tree.children[0]?.type === "paragraph" ? 1 : 0;
  const count = figures.includes(cellOf(tree.children[place])) ? place + 1 : 0;
  const children = tree.children.splice(0, count) as Flow["children"];
  tree.children.unshift({ type: "mdxJsxFlowElement", name: "_Lead", attributes: [], children });
}
