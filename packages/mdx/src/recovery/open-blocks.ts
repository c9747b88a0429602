/**
 * Finds listings, cells and displayed formulas with a wrong or missing fence. After one of them, a parser takes prose for code and
 * code for prose, so this file reads lines instead of a tree.
 */
import { closesFence } from "@lightcone/base";
import { parseCell } from "@lightcone/cells";
import { atStart, openFormula, type Words } from "../text/markdown-marks.ts";
import { readCells } from "../text/cells.ts";
import { parseMarkdown } from "../text/tree.ts";
import { blank, filler, lineIndex, type Slip } from "./slip.ts";

/** The marks of the quotations, lists and footnotes that a line is in. */
const containers = /^(?:[\s>]|[-+*] |\d+[.)] |\[\^[^\]]+\]:)*/;
const opening = /^(`{3,}(?=[^`]*$|\s*\w+\s+cell\s)|~{3,})(.*)$/;
const falseOpening = /^(?:``(?!`)|['´‘’“]{3})(?:\w*\s*|\w+ (?:cell|\w+=)[^`]*)$/;
const anyClosing = /^\s*[`~'´‘’“]{2,}\s*$/;
/** The beginning of a heading, an element, a formula, a list, a quotation or a sentence. */
const prose = /^(?:#+ |<\/?[A-Z]|<\/?div|\$\$|[->] |\p{Lu}[\p{L}'’]*(?:,? [\p{L}\d<{$[*`]|\.$))/u;

export function findOpenBlocks(text: string): Slip[] {
  const lines = text.split("\n");
  const contents = lines.map((line) => line.replace(containers, ""));
  const { toOffset } = lineIndex(text);
  const slips: Slip[] = [];
  const lineStart = (index: number) => toOffset({ line: index + 1, column: 1 });
  const isBlank = (index: number) => (lines[index] ?? "").trim() === "";
  const beginsProse = (index: number) =>
    /^<\/[A-Z]/.test(lines[index]!) || (isBlank(index - 1) && prose.test(lines[index]!));

  /** The first line from this one that passes a test, or else the number of lines. */
  function findLine(from: number, isWanted: (line: string, index: number) => boolean): number {
    let index = from;
    while (index < lines.length && !isWanted(lines[index]!, index)) index++;
    return index;
  }

  /** Like all functions that read a block, it returns the line after it. */
  function omit(from: number, to: number, reports: Slip["reports"]): number {
    const start = lineStart(from);
    const end = lineStart(to) - 1;
    // One character stays, so that an element around the block is not empty.
    const replacement = text
      .slice(start, end)
      .replace(/\S([^]*)/, (_, after: string) => filler + blank(after));
    slips.push({ start, end, reports, text: replacement, loses: "cell" });
    return to;
  }

  const reportAt = (index: number, { message, hint }: Words) => [{ offset: lineStart(index), message, hint }];

  function fenceReports(from: number, to: number): Slip["reports"] {
    const block = lines.slice(from, to).join("\n");
    return readCells(parseMarkdown(block), block, "", from)
      .problems.filter(({ line }) => line === 1)
      .map(({ column, message, hint }) => ({ offset: lineStart(from) + column - 1, message, hint }));
  }

  function guessEnd(first: number): number {
    const end = findLine(
      first + 1,
      (line, at) => beginsProse(at) || anyClosing.test(line) || opening.test(contents[at]!),
    );
    return anyClosing.test(lines[end] ?? "") && !isBlank(end - 1) && !anyClosing.test(lines[end + 1] ?? "")
      ? end + 1
      : end;
  }

  /** A bare fence directly below code is the end of a block that lacks its beginning. */
  function guessStart(last: number): number {
    let start = last;
    while (
      lineStart(start) > (slips.at(-1)?.end ?? 0) + 1 &&
      !prose.test(lines[start - 1]!) &&
      !anyClosing.test(lines[start - 1]!)
    )
      start--;
    return start;
  }

  function readFenced(first: number, marker: string, info: string): number {
    if (marker.startsWith("`") && info.includes("`"))
      return omit(first, guessEnd(first), fenceReports(first, first + 1));
    const isQuoted = containers.exec(lines[first]!)![0].includes(">");
    const isClosing = (at: number) => closesFence((isQuoted ? contents : lines)[at] ?? "", marker);
    const another = new RegExp(`^${marker}[ \\t]*\\w`);
    const last = findLine(first + 1, (line, at) => isClosing(at) || another.test(line));
    if (!isClosing(last)) {
      const isEnd = info.trim() === "" && !isBlank(first - 1) && isBlank(first + 1);
      const reports = fenceReports(first, last + 1);
      return isEnd ? omit(guessStart(first), first + 1, reports) : omit(first, guessEnd(first), reports);
    }
    // The fence that seems to close a cell may begin a listing without a language.
    const isOpen =
      /\bcell\b/.test(info) &&
      isBlank(last - 1) &&
      guessEnd(first) < last &&
      !parseCell(lines.slice(first + 1, last).join("\n")).ok;
    return isOpen ? omit(first, guessEnd(first), fenceReports(first, last)) : last + 1;
  }

  function readFormula(first: number): number {
    const last = findLine(first + 1, (line, at) => line.includes("$$") || opening.test(contents[at]!));
    const gap = findLine(first + 1, (_, at) => at === last || isBlank(at));
    const hasProse = findLine(gap, (_, at) => at === last || beginsProse(at)) < last;
    const nextEnd = findLine(last + 1, (line, at) => line.includes("$$") || isBlank(at));
    const beginsAnother =
      isBlank(last - 1) &&
      !isBlank(last + 1) &&
      lines[last]?.startsWith("$$") &&
      (hasProse || !isBlank(nextEnd));
    if (lines[last]?.includes("$$") && !beginsAnother) return last + 1;
    const isEnd = !isBlank(first - 1) && isBlank(first + 1);
    return omit(isEnd ? guessStart(first) : first, gap, reportAt(first, openFormula));
  }

  function readBlock(first: number): number {
    const line = lines[first]!;
    const [, marker, info = ""] = opening.exec(contents[first]!) ?? [];
    if (marker !== undefined) return readFenced(first, marker, info);
    if (/^\$\$[^$]*$/.test(contents[first]!)) return readFormula(first);
    if (/^export (?:const|function) /.test(line)) return findLine(first, (_, at) => isBlank(at));
    const mark = falseOpening.test(line) && atStart.find(({ pattern }) => pattern.test(`${line}\n`));
    if (mark && isBlank(first - 1)) return omit(first, guessEnd(first), reportAt(first, mark));
    if (!/^\s*(?:\{\s*\/\*|<!--)/.test(line)) return first + 1;
    const commentEnd = findLine(first, (each) => /\*\/|-->/.test(each));
    return (commentEnd < lines.length ? commentEnd : first) + 1;
  }

  let next = 0;
  while (next < lines.length) next = readBlock(next);
  return slips;
}
