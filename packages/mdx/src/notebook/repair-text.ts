/** Makes any text valid in a notebook, without losing a character of it. */
import { closesFence, mapMarkdown, openingMarker } from "@lightcone/base";
import { visit } from "unist-util-visit";
import { isPrice } from "../text/markdown-marks.ts";
import type { TreeNode } from "../model/tree.ts";
import { edited, proseOf, rangeOf, tags, type Edit, type Prose } from "./edits.ts";
import { fenced, normalized, trimmed } from "./fences.ts";
import { textExcess } from "./markup-limits.ts";
import { isSafeAddress, notebookElements } from "./parse-text.ts";
import { readBlocks } from "./read.ts";

export type Syntax = "mdx" | "markdown";

type Repair = Edit & { readonly isForMdx?: boolean };

/**
 * The source of a text block if it is valid. Otherwise the same text with escapes, so that `{x}` and `<b` are shown as
 * they were typed. If escapes do not help, the whole text becomes a listing. Plain Markdown needs fewer escapes than MDX.
 */
export function repairText(source: string, target: Syntax = "mdx"): string {
  const typed = trimmed(normalized(source));
  if (isValid(typed)) return typed;
  const text =
    textExcess(typed) === null ? mapMarkdown(typed, { prose: withWholeFormulas, skip: longFormulas }) : typed;
  const prose = proseOf(text);
  for (const kept of prose === null ? [] : [notebookElements, []]) {
    const all = repairs(text, prose!, kept);
    const needed = all.filter(({ isForMdx }) => target === "mdx" || !isForMdx);
    if (isValid(edited(text, all))) return edited(text, needed);
  }
  return fenced("text", typed);
}

/** A formula of several lines, or two dollar signs that begin a line and never end. */
const longFormulas = /^( *)\$\$(?!\$)(?:((?:[^$]|\$(?!\$))*)\$\$|(?=[^$\n]*$))/gm;

/** Jupyter allows a formula on the lines of its `$$`. In a lesson, they need lines of their own. */
const withWholeFormulas = (text: string) =>
  text.replace(longFormulas, (whole, indent: string, tex?: string) => {
    if (tex === undefined) return `${indent}\\$\\$`;
    return tex.includes("\n") ? `${indent}$$\n${indent}${tex.trim()}\n${indent}$$` : whole;
  });

function isValid(text: string): boolean {
  const read = readBlocks(text);
  return read.ok && read.value.every(({ kind }) => kind === "text");
}

const insert = (at: number, text: string): Edit => ({ start: at, end: at, text });

/** `kept` are the elements whose tags stay. */
function repairs(text: string, { tree, visible }: Prose, kept: readonly string[]): Repair[] {
  const edits: Repair[] = [];
  for (const { 0: tag, 2: name, index } of visible.matchAll(tags)) {
    const end = index + tag.length;
    if (kept.includes(name!)) edits.push({ start: index, end, text: text.slice(index, end) });
  }
  for (const { 0: whole, index } of visible.matchAll(/<(?:https?:\/\/|mailto:)[^\s<>[\](){}]+>/g)) {
    const address = text.slice(index + 1, index + whole.length - 1);
    edits.push({ start: index, end: index + whole.length, text: `[${address}](${address})` });
  }
  for (const { index } of visible.matchAll(/\{|<(?! )/g)) {
    const beginsTag = /^<[a-z/!?]/i.test(text.slice(index, index + 2));
    edits.push({ ...insert(index, "\\"), isForMdx: !beginsTag });
  }
  visit(tree, (node) => void (node.position && edits.push(...repairsOf(node, text))));
  return edits;
}

function repairsOf(node: TreeNode, text: string): Repair[] {
  const { start, end } = rangeOf(node);
  const source = text.slice(start, end);
  if (node.type === "code") return listingRepairs(node, source);
  if (node.type === "inlineMath" && isPrice(node.value)) return [insert(start, "\\"), insert(end - 1, "\\")];
  if ("url" in node && !isSafeAddress(node.url))
    return [insert(start + (node.type === "image" ? 1 : 0), "\\")];
  // MDX reads such a line as code. A letter has no escape with a backslash.
  if (node.type === "text" && node.position!.start.column === 1 && /^(?:import|export)(?![\w])/.test(source))
    return [{ start, end: start + 1, text: `&#${source.charCodeAt(0)};`, isForMdx: true }];
  return [];
}

const indentOf = (node: TreeNode) => " ".repeat(node.position!.start.column - 1);

/** Closes a block of code, and shows one that looks like a cell inside a longer fence. */
function listingRepairs(node: Extract<TreeNode, { type: "code" }>, source: string): Edit[] {
  const range = rangeOf(node);
  const [first = "", ...rest] = source.split("\n");
  const marker = openingMarker(first) ?? "```";
  if (/\bcell\b|\bid=/.test(first))
    return [{ ...range, text: fenced("text", source).replaceAll("\n", `\n${indentOf(node)}`) }];
  const isClosed = closesFence(rest.at(-1)?.replace(/^[\s>]+/, "") ?? "", marker);
  return isClosed ? [] : [insert(range.end, `\n${indentOf(node)}${marker}`)];
}
