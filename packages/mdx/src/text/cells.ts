import { visit } from "unist-util-visit";
import { readCellAttributes } from "./cell-attributes.ts";
import type { LessonCell, LessonProblem } from "../model/ir.ts";
import { typosBetween } from "../diagnostics/nearest.ts";
import type { Code, Tree } from "../model/tree.ts";

const language = "ts";
const kind = "cell";
const asCell = "Begin the block with ```ts cell id=...";

/** The cells of a lesson, and the mistakes in the fences of all its code blocks. The nodes of cells get their ids. */
export function readCells(tree: Tree, text: string, file: string, linesBefore = 0): Reading {
  const lines = text.split("\n");
  const cells: LessonCell[] = [];
  const problems: LessonProblem[] = [];
  const lineOfId = new Map<string, number>();
  const inText = fencesWithBackticks(tree, lines, file);
  let isClosed = inText.length === 0; // the end of such a fence begins another block

  visit(tree, "code", (node) => {
    const fence = fenceOf(node, lines);
    if (fence === null) return;
    const { line } = fence;
    const report = (column: number, message: string, hint: string) =>
      problems.push({ file, line, column, message, hint });

    // Such a line begins another block: this one lacks its end. A longer fence, or one of tildes, can show how a cell is written.
    const inner = node.value.search(new RegExp(`^${fence.marker}[ \\t]*\\w`, "m"));
    if (inText.length === 0 && (!fence.isClosed || inner >= 0)) {
      isClosed = false;
      report(
        fence.column,
        "this block of code is never closed",
        inner < 0
          ? `Add a line ${fence.marker} after its code.`
          : `Add a line ${fence.marker} before the block on line ${linesBefore + line + node.value.slice(0, inner).split("\n").length}.`,
      );
      if (inner >= 0) return;
    }
    const mistaken = mistakenKind(fence);
    if (mistaken) report(mistaken.column, mistaken.message, mistaken.hint);
    if (fence.language.text !== language || fence.kind.text !== kind) return;

    if (fence.column !== 1) {
      report(
        1,
        "a cell cannot be inside a list or a quotation",
        "Move the block out of it, so that the fence begins its line.",
      );
    }
    const { cell, recordsChoices, idColumn, flaws } = readCellAttributes(fence.text, fence.kind.end);
    for (const { column, message, hint } of flaws) report(column, message, hint);
    if (cell === null) return;
    const first = lineOfId.get(cell.id);
    if (first !== undefined) {
      const hint = "Choose another id: each cell of a lesson needs its own.";
      report(
        idColumn,
        `the id \`${cell.id}\` is already taken by the cell on line ${linesBefore + first}`,
        hint,
      );
    } else lineOfId.set(cell.id, line);
    node.data = { ...node.data, hProperties: { id: cell.id } };
    cells.push({
      ...cell,
      ...(recordsChoices && { recordsChoices }),
      source: node.value,
      position: { line: line + 1, column: 1 },
    });
  });

  return { cells, problems: [...problems, ...inText], isClosed };
}

type Reading = {
  readonly cells: readonly LessonCell[];
  readonly problems: readonly LessonProblem[];
  /** False if a block of code is never closed, and contains the rest of the text. */
  readonly isClosed: boolean;
};

type Word = { readonly text: string; readonly column: number; readonly end: number };

type Fence = {
  readonly line: number;
  readonly column: number;
  readonly marker: string;
  /** The whole line. */
  readonly text: string;
  readonly language: Word;
  readonly kind: Word;
  readonly isClosed: boolean;
};

/** The opening fence of a code block; null if the block is indented instead. */
function fenceOf(node: Code, lines: readonly string[]): Fence | null {
  const { start, end } = node.position!;
  const text = lines[start.line - 1]!;
  const marker = /^(?:`{3,}|~{3,})/.exec(text.slice(start.column - 1))?.[0];
  if (marker === undefined) return null;
  const language = wordAt(text, start.column - 1 + marker.length);
  const last = /^[\s>]*(`+|~+)\s*$/.exec(lines[end.line - 1]!)?.[1] ?? "";
  const isClosed = end.line > start.line && last.startsWith(marker);
  return { ...start, marker, text, language, kind: wordAt(text, language.end), isClosed };
}

function wordAt(text: string, from: number): Word {
  const blank = /^\s*/.exec(text.slice(from))![0].length;
  const word = /^\S*/.exec(text.slice(from + blank))![0];
  return { text: word, column: from + blank + 1, end: from + blank + word.length };
}

/** Finds a block that was probably meant as a cell but would not become one. */
function mistakenKind(fence: Fence): { column: number; message: string; hint: string } | null {
  const { text, column } = fence.language;
  if (text === kind) return { column, message: "the cell has no language", hint: asCell };
  if (fence.kind.text === kind && text !== language) {
    return { column, message: `the language of a cell must be ts, not ${text}`, hint: asCell };
  }
  const isNear = fence.kind.text !== kind && typosBetween(fence.kind.text, kind) <= 1;
  const attribute =
    /\s((?:id|seed|budget|expect-error|expect-throws)=|code=(?:folded|below)|record=choices)/.exec(
      fence.text.slice(fence.language.end),
    );
  if (/^(?:ts|typescript)$/i.test(text) && attribute !== null && !isNear && fence.kind.text !== kind) {
    const hint = "Write ```ts cell id=..., or remove the attributes.";
    return {
      column: fence.kind.column,
      message: `the word \`cell\` is missing before these attributes`,
      hint,
    };
  }
  if (text === language && isNear) {
    const message = `there is no kind of code block \`${fence.kind.text}\``;
    return { column: fence.kind.column, message, hint: `Did you mean \`${kind}\`?` };
  }
  return null;
}

/** Finds fences that contain another backtick. Markdown reads such a line as prose, and the cell would disappear. */
function fencesWithBackticks(tree: Tree, lines: readonly string[], file: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  visit(tree, "paragraph", (node) => {
    const { start, end } = node.position!;
    for (let line = start.line; line <= end.line; line++) {
      const text = lines[line - 1]!;
      const fence = /^\s*```+\s*\w+\s+cell\s/.exec(text)?.[0];
      if (fence === undefined) continue;
      const column = text.indexOf("`", fence.length) + 1;
      const hint = "Remove the backtick, or begin and end the block with `~~~`.";
      problems.push({
        file,
        line,
        column,
        message: "this line contains a backtick, so it does not begin a cell",
        hint,
      });
    }
  });
  return problems;
}
