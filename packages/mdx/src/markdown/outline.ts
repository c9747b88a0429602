import Slugger from "github-slugger";
import type { KatexOptions } from "katex";
import { visit } from "unist-util-visit";
import { formulaAsText, headingText } from "../text/formulas.ts";
import { hidesOnPage } from "../text/headings.ts";
import type { Heading, Notation } from "../model/ir.ts";
import { optionsWith } from "../text/notation.ts";
import { idOf, textOf } from "../text/tree.ts";
import type { Tree, TreeNode } from "../model/tree.ts";

type HeadingNode = Extract<TreeNode, { type: "heading" }>;
type Found = {
  readonly node: HeadingNode;
  readonly siblings: TreeNode[];
  readonly id: string;
  readonly text: string;
};

/**
 * Gives the headings of a note GitHub's anchors, and finds its title unless the front matter has `given` one. The page shows the
 * title above the text, so its heading leaves the tree, and the other headings begin at depth 2.
 */
export function readOutline(tree: Tree, given: string | undefined, definitions: Notation["macros"]) {
  const { macros } = optionsWith(definitions, "markdown");
  const found = headingsIn(tree, macros);
  const [first, ...others] = found;
  const isTitle = first !== undefined && (first.node.depth === 1 || first.node === tree.children[0]);
  const written = given?.replace(/\$(?=\S)([^$]+)(?<=\S)\$(?!\d)/g, (_, tex: string) =>
    formulaAsText(tex, { ...macros }),
  );
  const title = written ?? (isTitle ? first.text : undefined);
  const isRepeated =
    isTitle &&
    first.text.toLowerCase() === title?.toLowerCase() &&
    (first.node.depth === 1 || others.every(({ node }) => node.depth > first.node.depth));
  if (isRepeated) {
    const children = first.node.children.filter((child) => textOf(child) === ""); // a logo or an anchor
    const rest = children.length > 0 ? [{ type: "paragraph" as const, children }] : [];
    first.siblings.splice(first.siblings.indexOf(first.node), 1, ...rest);
  }
  const sections = isRepeated ? others : found;
  const depths = [...new Set(sections.map(({ node }) => node.depth))].sort();
  const headings = sections.flatMap(({ node, id, text }): Heading[] => {
    node.depth = Math.min(6, depths.indexOf(node.depth) + 2) as HeadingNode["depth"];
    node.data = { hProperties: { ...node.data?.hProperties, id } };
    return node.depth === 2 || node.depth === 3 ? [{ depth: node.depth, id, text }] : [];
  });
  return { title, headings, ...(isRepeated && { titleId: first.id }) };
}

/** Headings in folded parts only get an anchor, because the table of contents would give them away. */
function headingsIn(tree: Tree, macros: KatexOptions["macros"]): Found[] {
  const slugger = new Slugger();
  const folded = new Set<TreeNode>();
  const found: Found[] = [];
  visit(tree, (node, _, parent) => {
    if (
      folded.has(parent!) ||
      ("name" in node && (node.name === "details" || node.attributes.some(hidesOnPage)))
    )
      folded.add(node);
    if (node.type !== "heading") return;
    const text = headingText(node, macros).replace(/\s+/g, " ").trim();
    const id = idOf(node) ?? (slugger.slug(textOf(node)) || slugger.slug("section"));
    if (text !== "" && !folded.has(node))
      return void found.push({ node, siblings: parent!.children, id, text });
    if (node.depth === 1) node.depth = 2;
    node.data = {};
    node.children.unshift({ type: "emphasis", children: [], data: { hName: "span", hProperties: { id } } });
  });
  return found;
}
