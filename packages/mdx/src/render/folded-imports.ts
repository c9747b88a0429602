import { parseCell } from "@lightcone/cells";

/** The imports at the top of a cell, and the types that follow them without a blank line. */
export function foldedImports(source: string): { lines: number; hasTypes: boolean } | undefined {
  const imports = importLines(source);
  const types = typeLines(source, imports);
  return imports === 0 ? undefined : { lines: imports + types, hasTypes: types > 0 };
}

/** The number of lines at the top of a cell that only import something, with the blank lines after them. */
function importLines(source: string): number {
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
