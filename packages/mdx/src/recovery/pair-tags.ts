/** Makes elements of the single tags of the tolerant parser, and reports the tags without a counterpart. */
import { visit } from "unist-util-visit";
import { strayEnd, unclosed, wrongEnd } from "../text/syntax-problem.ts";
import { rangeOf } from "../markdown/private-text.ts";
import { allElements, isHtmlElement, isVoid, selfClosing } from "../text/element-names.ts";
import type { MdxElement } from "../text/elements.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import type { Slip } from "./slip.ts";

type Parent = { readonly type: string; children: TreeNode[] };
type Tag = {
  readonly node: MdxElement;
  readonly name: string;
  readonly offset: number;
  readonly parent: Parent;
};

const isElement = (node: TreeNode): node is MdxElement => "attributes" in node;
const needsNoEnd = (name: string) => isVoid(name) || selfClosing.includes(name);

/** Changes the tree. The tags in `erased` were unreadable and are reported, so their counterparts are not. */
export function pairTags(
  tree: Tree,
  text: string,
  erased: readonly { head: string; offset: number }[],
): Slip[] {
  const single = new Set<TreeNode>();
  const isEnd = (node: TreeNode) => text.startsWith("</", rangeOf(node).start);
  visit(tree, (node) => {
    if (!isElement(node)) return;
    const { start, end } = rangeOf(node);
    if (isEnd(node) || !/\/\s*>$/.test(text.slice(start, end))) single.add(node);
  });
  const parents: Parent[] = [];
  visit(tree, (node) => void ("children" in node && parents.push(node)));
  for (const parent of parents) nestPairs(parent, single, isEnd);

  const tags: Tag[] = [];
  visit(tree, (node, _, parent) => {
    if (isElement(node) && single.has(node))
      tags.push({ node, name: node.name ?? "", offset: rangeOf(node).start, parent: parent! });
  });
  const open = new Set(tags.filter(({ node }) => !isEnd(node)));
  const ends = new Set(tags.filter(({ node }) => isEnd(node)));
  for (const { head, offset } of erased) {
    const counterpart =
      [...open].findLast((tag) => head.startsWith(`</${tag.name}`) && tag.offset < offset) ??
      [...ends].find((tag) => head.startsWith(`<${tag.name}`) && tag.offset > offset);
    if (counterpart && !open.delete(counterpart)) ends.delete(counterpart);
  }
  const reports = explainTags(open, ends, text);
  for (const tag of tags.toReversed()) if (!isEnd(tag.node) && !needsNoEnd(tag.name)) adoptContent(tag);
  return tags.map((tag) => ({
    start: tag.offset,
    end: tag.offset + 1,
    text: "<",
    reports: reports.has(tag) ? [reports.get(tag)!] : [],
  }));
}

/** Removes the pairs among the children from `single`. */
function nestPairs(parent: Parent, single: Set<TreeNode>, isEnd: (node: TreeNode) => boolean): void {
  const children: TreeNode[] = [];
  for (const node of parent.children) {
    const first =
      isElement(node) && isEnd(node)
        ? children.findLastIndex(
            (one) => single.has(one) && (one as MdxElement).name === node.name && !isEnd(one),
          )
        : -1;
    if (first < 0) {
      children.push(node);
      continue;
    }
    const element = children[first] as MdxElement;
    (element as Parent).children = children.splice(first + 1);
    element.position!.end = node.position!.end;
    single.delete(element);
  }
  parent.children = children;
}

/** Two tags that were meant as a pair get one report. */
function explainTags(open: Set<Tag>, ends: ReadonlySet<Tag>, text: string) {
  const reports = new Map<Tag, Slip["reports"][number]>();
  for (const end of ends) {
    const earlier = [...open].filter(({ offset, name }) => offset < end.offset && !needsNoEnd(name));
    const first =
      earlier.findLast(({ name }) => name === end.name) ??
      earlier.findLast(({ parent }) => parent === end.parent);
    if (first === undefined || isVoid(end.name)) {
      reports.set(end, strayEnd(end.name, end.offset));
      continue;
    }
    open.delete(first);
    reports.set(end, explainPair(first, end, text));
  }
  let previous: Tag | undefined;
  for (const tag of open) {
    const { name, node, offset, parent } = tag;
    reports.set(tag, unclosed(text, name, undefined, offset));
    if (needsNoEnd(name) || !(allElements.includes(name) || isHtmlElement(name))) continue;
    const lacksSlash = previous?.name === name && previous.parent === parent && node.attributes.length === 0;
    if (lacksSlash) reports.delete(previous!);
    previous = lacksSlash ? undefined : tag;
  }
  return reports;
}

function explainPair({ name, node, parent, offset }: Tag, end: Tag, text: string): Slip["reports"][number] {
  if (name !== end.name) return wrongEnd(end.name, name, end.offset, offset);
  const endsTooDeep = node.type === "mdxJsxFlowElement" && rangeOf(parent as TreeNode).end > end.offset;
  if (!endsTooDeep) return unclosed(text, name, parent.type, offset);
  return {
    offset: end.offset,
    message: `\`</${name}>\` is inside a paragraph, a list or an element that begins after \`<${name}>\``,
    hint: `Put it on a line of its own after that, and indent it like \`<${name}>\`.`,
  };
}

/** An element without an end gets the nodes that would be mistakes outside of it: indented text, and the shapes of a drawing. */
function adoptContent({ node, name, parent }: Tag): void {
  const isContent = (next: TreeNode) =>
    (name === "svg" && isElement(next) && /^[a-z]/.test(next.name ?? "")) ||
    (node.type === "mdxJsxFlowElement" && next.position!.start.column > node.position!.start.column);
  const first = parent.children.indexOf(node) + 1;
  let end = first;
  while (end < parent.children.length && isContent(parent.children[end]!)) end++;
  (node as Parent).children = parent.children.splice(first, end - first);
}
