/** Markdown that does not mean what its author meant: its characters would stay in the text of the page. */
import { visit } from "unist-util-visit";
import type { LessonProblem } from "../model/ir.ts";
import { atStart, inText, openFormula, type Words } from "./markdown-marks.ts";
import { theoremMarker } from "./theorems.ts";
import type { Tree, TreeNode } from "../model/tree.ts";
import { barsHint, hasCutFormula } from "./table-bars.ts";
import { locateOffset } from "../diagnostics/problem.ts";

const boxMarker = new RegExp(`^\\[!(?:note|tip|important|warning|caution)\\]|${theoremMarker.source}`, "i");

export function markdownProblems(tree: Tree, text: string, file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  const report = (offset: number, { message, hint }: Words) => {
    const at = locateOffset(text, offset);
    // Two signs of the same kind on one line usually belong to one mistake.
    if (problems.some((other) => other.line === at.line && other.message === message)) return;
    problems.push({ file, ...at, message, hint });
  };
  const sourceOf = ({ position }: TreeNode) => text.slice(position!.start.offset, position!.end.offset);
  const openings = new Set<TreeNode | undefined>(); // the first texts of quotations

  visit(tree, (node, _, parent) => {
    if ("name" in node && node.name === "svg") return "skip";
    const start = node.position?.start.offset ?? 0;
    if (node.type === "paragraph") {
      const found = paragraphMistake(node, sourceOf(node), parent);
      if (found === null) return;
      report(start, found);
      return "skip"; // its text would show the same mistake again
    }
    if (node.type === "heading") {
      const found = headingMistake(node, sourceOf(node));
      if (found !== null) report(start, found);
    }
    if (node.type === "list" && (node.start ?? 0) > 99)
      report(start, {
        message: `Markdown reads \`${node.start}.\` as the number of an item in a list`,
        hint: `Write \`${node.start}\\.\`.`,
      });
    if (
      node.type === "emphasis" &&
      /^\*.{1,3}\*$/.test(sourceOf(node)) &&
      /\w/.test(text[start - 1] ?? "") &&
      /\w/.test(text[node.position!.end.offset!] ?? "")
    )
      report(start, {
        message: "Markdown reads the text between these asterisks as emphasized",
        hint: "Put the expression in backticks, write it as a formula, or write `\\*`.",
      });
    if (node.type === "delete" && /^~[^~]/.test(sourceOf(node)))
      report(start, {
        message: "Markdown strikes the text between two tildes",
        hint: "Write `\\~` for a tilde, a formula such as `$H_2O$` for an index, or `~~text~~` if the text is struck.",
      });
    if (node.type === "table") {
      const [header, ...rows] = node.children;
      const long = rows.find((row) => row.children.length > header!.children.length);
      if (long !== undefined)
        report(long.position!.start.offset!, {
          message: `this row has ${long.children.length} cells, but the table has ${header!.children.length} columns`,
          hint: hasCutFormula(long)
            ? barsHint
            : "Write `\\|` for the character inside a cell, or add a column to the first two lines.",
        });
      if (long !== undefined && hasCutFormula(long)) return "skip"; // its dollar signs would be reported too
    }
    if (node.type === "math" && !/(?:\${2,}|\\\])\s*$/.test(sourceOf(node).slice(2)))
      report(start, openFormula);
    if (node.type === "blockquote" && node.children[0]?.type === "paragraph")
      openings.add(node.children[0].children[0]);
    if (node.type !== "text" || parent?.position === undefined) return;
    // Text beside an address without brackets has no position of its own.
    const source = node.position ? sourceOf(node) : node.value;
    const from = node.position
      ? start
      : parent.position.start.offset! + Math.max(0, sourceOf(parent).indexOf(source));
    const prose = openings.has(node) ? source.replace(boxMarker, ({ length }) => " ".repeat(length)) : source;
    for (const { index, mark } of findMarks(prose)) report(from + index, mark);
    return;
  });
  return problems;
}

/** One mistake often leaves several signs, so a sentence gets at most one mark. */
function findMarks(prose: string): { index: number; mark: Words }[] {
  const found: { index: number; mark: Words }[] = [];
  const marked = new Set<number>();
  const sentenceAt = (index: number) => prose.slice(0, index).split(/[.?!]\s/).length;
  for (const mark of inText.filter(({ pattern }) => pattern.test(prose)))
    for (const { 0: sign, index } of prose.matchAll(new RegExp(mark.pattern, `${mark.pattern.flags}g`))) {
      // Asterisks and tildes come in pairs, which may enclose several sentences.
      const isSecond = /^[*_~$]/.test(sign) && found.at(-1)?.mark === mark;
      if (!isSecond && !marked.has(sentenceAt(index))) found.push({ index, mark });
      marked.add(sentenceAt(index)).add(sentenceAt(index + sign.length));
    }
  return found;
}

function paragraphMistake(node: TreeNode, source: string, parent: TreeNode | undefined): Words | null {
  if (parent?.type === "root" && node.position!.start.column > 4)
    return {
      message: "code needs a fence: spaces before it do not suffice",
      hint: "Write a line ``` before the code and after it; or remove the spaces before the text.",
    };
  if (/^\|.*\$[^$\s|]*\|\S[^$\n]*\$.*\n\|[-:| ]+$/m.test(source))
    return { message: "a bar in a formula ends its cell, so this is not a table", hint: barsHint };
  return atStart.find(({ pattern }) => pattern.test(source)) ?? null;
}

function headingMistake(node: Extract<TreeNode, { type: "heading" }>, source: string): Words | null {
  if (!source.startsWith("#")) {
    const isTitle = !/\n.*\n|[.:;,?!]\s*\n/.test(source);
    if (isTitle && node.depth > 1) return null;
    return {
      message: `the line \`${source.split("\n").at(-1)!.slice(0, 10)}\` makes a heading of the text before it`,
      hint: "Put a blank line between them. For a heading, write `## `.",
    };
  }
  if (node.children.length === 0)
    return { message: "this heading is empty", hint: "Write its text after the number signs." };
  return null;
}
