/** Finds where the elements of a text begin and end. */
import { visit } from "unist-util-visit";
import { type Range, rangeOf } from "../markdown/private-text.ts";
import { isVoid } from "../text/element-names.ts";
import { readElement } from "../text/elements.ts";
import { attributesOf } from "../syntax/html-attributes.ts";
import type { Tree } from "../model/tree.ts";

export type WrittenElement = Range & {
  readonly name: string;
  readonly attributes: readonly { readonly name: string; readonly value: string | null }[];
  /** If one tag of a pair is missing, the range is that of the other one. */
  readonly lacks?: "start" | "end";
  /** Whether it is inside the braces of MDX. */
  readonly isExpression?: boolean;
  /** Whether it has the syntax of another tool instead of tags. */
  readonly isForeign?: boolean;
};

const tags = /(?<!\\)<(\/?)([a-z][\w-]*)(?=[\s/>])(?:=\s*"[^"]*"|=\s*'[^']*'|[^<>])*(>?)/gi;

/** Pairs the tags of a text without code and comments. The tree of Markdown has no elements. */
export function elementsInHtml(prose: string, offset = 0): WrittenElement[] {
  const elements: WrittenElement[] = [];
  const openByName = new Map<string, WrittenElement[]>();
  for (const { 0: tag, 1: slash, 2: name = "", 3: bracket, index } of prose.matchAll(tags)) {
    if (!bracket) continue;
    const start = offset + index;
    const element = { name, attributes: attributesOf(tag.slice(0, -1)), start, end: start + tag.length };
    const open = openByName.get(name.toLowerCase()) ?? [];
    openByName.set(name.toLowerCase(), open);
    if (slash) {
      const opened = open.pop();
      elements.push(opened ? { ...opened, end: element.end } : { ...element, lacks: "start" });
    } else if (isVoid(name) || tag.endsWith("/>")) elements.push(element);
    else open.push(element);
  }
  for (const element of [...openByName.values()].flat()) elements.push({ ...element, lacks: "end" });
  return elements.sort((a, b) => a.start - b.start);
}

/** The elements in the text of MDX, without those in the code of its own components. */
export function elementsInMdx(tree: Tree, prose: string): WrittenElement[] {
  const elements: WrittenElement[] = [];
  visit(tree, (node) => {
    if (node.type === "mdxJsxFlowElement" || node.type === "mdxJsxTextElement") {
      const { values, places } = readElement(node, "");
      const attributes = Object.keys(places).map((name) => ({
        name,
        value: String(values[name] ?? "{...}"),
      }));
      elements.push({ name: node.name ?? "", attributes, ...rangeOf(node) });
    } else if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression") {
      const { start, end } = rangeOf(node);
      for (const element of elementsInHtml(prose.slice(start, end), start))
        if (!element.lacks) elements.push({ ...element, isExpression: true });
    }
  });
  return elements;
}
