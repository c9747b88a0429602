/** Converts the simple tables and the line blocks of Pandoc. */
import type { BlockRule } from "./context.ts";
import { endOf, isBlank } from "./lines.ts";

export const columnRule = /^ *-{2,}(?: +-{2,})+ *$/;

/** Placeholders have moved the columns, so two spaces separate the cells. */
export const simpleTable: BlockRule = (lines, at, { inline }) => {
  if (!columnRule.test(lines[at + 1] ?? "")) return null;
  const end = endOf(lines, at + 2, (line) => !isBlank(line) && !columnRule.test(line));
  const [head = [], ...rows] = [lines[at]!, ...lines.slice(at + 2, end)].map((line) =>
    line.trim().split(/ {2,}|\t+/),
  );
  const dashes = lines[at + 1]!.trim().split(/ +/);
  if (rows.length === 0 || [head, ...rows].some(({ length }) => length !== dashes.length)) return null;
  const row = (cells: readonly string[]) =>
    `| ${cells.map((cell) => inline(cell).replace(/(?<!\\)\|/g, "\\|")).join(" | ")} |`;
  return {
    output: ["", row(head), `|${" --- |".repeat(dashes.length)}`, ...rows.map(row), ""],
    next: columnRule.test(lines[end] ?? "") ? end + 1 : end,
  };
};

export const lineBlock: BlockRule = (lines, at, { page, inline }) => {
  if (page.tool !== "quarto") return null;
  const next = endOf(lines, at, (line) => /^\|(?: [^|]*)?$/.test(line));
  if (next === at || lines[next]?.startsWith("|")) return null;
  return {
    output: inline(
      lines
        .slice(at, next)
        .map((line) => line.slice(2))
        .join("  \n"),
    ).split("\n"),
    next,
  };
};
