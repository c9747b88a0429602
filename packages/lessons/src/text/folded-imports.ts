import { parseCell } from "@lightcone/notebook";

/**
 * Folds the imports at the top of a cell, and the types that follow them without a blank line. `html` is its highlighted code, with
 * one line of HTML for each line of code. The variable `--lines` says how many lines are not folded, so that a browser knows the
 * size of code that it has not yet laid out.
 */
export function withFoldedImports(html: string, source: string): string {
  const importCount = importLines(source);
  const typeCount = typeLines(source, importCount);
  const count = importCount + typeCount;
  const summary = typeCount > 0 ? "Imports and types" : "Imports";
  const [, open, code, close] = /^(<pre[^>]*><code>)(.*)(<\/code><\/pre>)$/s.exec(html)!;
  const lines = code!.split("\n");
  const sized = open!.replace("<pre", `<pre style="--lines:${lines.length - count}"`);
  if (count === 0) return `${sized}${code}${close}`;
  const [imports, rest] = [lines.slice(0, count), lines.slice(count)].map((part) => part.join("\n"));
  // The line break after the imports stays in the text, so that both parts together are the code of the cell.
  const folded = `<details class="lc-imports"><summary>${summary}</summary>${open}${imports}\n${close}</details>`;
  return `${folded}${sized}${rest}${close}`;
}

/** The number of lines at the top of a cell that only import something, with the blank lines after them. */
export function importLines(source: string): number {
  const parsed = parseCell(source);
  let end = 0;
  for (const statement of parsed.ok ? parsed.cell.imports : []) {
    if (source.slice(end, statement.start).trim() !== "") break;
    end = statement.end;
  }
  const blank = /^\s*\n/.exec(source.slice(end));
  if (end === 0 || blank === null || source.slice(end).trim() === "") return 0;
  return source.slice(0, end + blank[0].length).split("\n").length - 1;
}

/** The number of lines between the imports and the first blank line, including it. It is 0 unless they only declare types. */
function typeLines(source: string, importCount: number): number {
  const lines = source.trimEnd().split("\n");
  if (importCount === 0 || lines[importCount - 1]!.trim() === "") return 0;
  const rest = lines.slice(importCount);
  const blank = rest.findIndex((line) => line.trim() === "");
  if (blank === -1) return 0;
  const paragraph = rest.slice(0, blank);
  if (!paragraph.every((line) => /^(type |interface |[\s}\]>])/.test(line))) return 0;
  const parsed = parseCell(paragraph.join("\n"));
  return parsed.ok && parsed.cell.declares.every(({ kind }) => kind === "type") ? blank + 1 : 0;
}
