/** Reads `corrections.csv`, in which an instructor keeps the marks and comments that `grade` cannot find by itself. */
import { readdir, readFile, stat } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { listed } from "@lightcone/base";
import { didYouMean, type Assignment } from "@lightcone/mdx";
import type { HeaderFinder } from "../gradebook/cells.ts";
import { readSheet, requireAllCells } from "../gradebook/sheet.ts";
import { Refusal } from "../../command/refusal.ts";

export type Correction = {
  /** Counted from 1, as a spreadsheet does. */
  readonly row: number;
  readonly assignment: string;
  readonly student: string;
  /** Replaces the total. */
  readonly points: number | null;
  /** Is added to the total. */
  readonly change: number | null;
  /** The student whose total this one gets; empty if there is none. */
  readonly sameAs: string;
  readonly comment: string;
  readonly note: string;
};

export type Corrections = {
  /** The table's path in messages. It may not exist yet. */
  readonly file: string;
  readonly exists: boolean;
  readonly rows: readonly Correction[];
  /** Files that look like the table but are not read, such as a workbook. */
  readonly unread: readonly string[];
};

const correctionColumns = [
  "assignment",
  "student",
  "points",
  "change",
  "same as",
  "comment",
  "note",
] as const;

const tableName = "corrections.csv";
const mostBytes = 10_000_000;

/** The table lies beside the folder or zip of the class. */
export const correctionsPath = (classPath: string, cwd: string): string =>
  relative(cwd, join(dirname(resolve(cwd, classPath)), tableName));

/** @throws {Refusal} if the table has a mistake. */
export async function readCorrections(
  classPath: string,
  cwd: string,
  assignments: readonly Assignment[],
): Promise<Corrections> {
  const folder = dirname(correctionsPath(classPath, cwd));
  const names = await readdir(resolve(cwd, folder)).catch(() => []);
  const alike = names.filter((name) => /^corrections?\b.*\.(csv|tsv|txt|xlsx?|ods|numbers)$/i.test(name));
  const found = alike.includes(tableName)
    ? tableName
    : alike.find((name) => name.toLowerCase() === tableName);
  const file = join(folder, found ?? tableName);
  if (found === undefined)
    return { file, exists: false, rows: [], unread: alike.map((name) => join(folder, name)) };
  try {
    const path = resolve(cwd, file);
    if ((await stat(path)).size > mostBytes) throw new Refusal(`it has more than ${mostBytes / 1e6} MB.`);
    const ids = assignments.map(({ id }) => id);
    return { file, exists: true, rows: correctionsIn(await readFile(path), ids), unread: [] };
  } catch (error) {
    throw error instanceof Refusal ? new Refusal(`${file}: ${error.message}`) : error;
  }
}

const columnOf = (title: string) => title.toLowerCase().replace(/^same.?as$/, "same as");

const hasColumn = (row: readonly string[], name: string) => row.map(columnOf).includes(name);

const findHeader: HeaderFinder = (rows) =>
  rows.findIndex((row) => hasColumn(row, "assignment") && hasColumn(row, "student"));

/** @throws {Refusal} at the first mistake. */
export function correctionsIn(bytes: Buffer, assignments: readonly string[]): Correction[] {
  const sheet = readSheet(bytes, findHeader);
  const { rows, delimiter } = sheet;
  if (!rows.flat().some(Boolean)) return [];
  const top = findHeader(rows);
  const header = (rows[top] ?? rows.find((row) => hasColumn(row, "student")) ?? []).map(columnOf);
  checkHeader(header);
  return rows.flatMap((cells, index) => {
    if (index <= top || !cells.some(Boolean) || cells.map(columnOf).join() === header.join()) return [];
    const row = index + 1;
    // A decimal comma comes first, because it would pass for two values once the row is filled up.
    if (delimiter === ",") blameRow(row, () => checkDecimalCommas(cells, header));
    requireAllCells(sheet, index, top, "Add the missing cells, even if they are empty.");
    return [{ row, ...blameRow(row, () => correctionOf(cells, header, assignments)) }];
  });
}

function blameRow<Value>(row: number, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof Refusal ? new Refusal(`row ${row}: ${error.message}`) : error;
  }
}

function checkHeader(header: readonly string[]): void {
  const titles = header.filter(Boolean);
  const known: readonly string[] = correctionColumns;
  const advice = `Begin the table with this line, or with some of its columns: ${known.join(",")}`;
  const missing = ["assignment", "student"].filter((title) => !titles.includes(title));
  if (missing.length > 0) throw new Refusal(`there is no column for the ${listed(missing)}. ${advice}`);
  const unknown = titles.find((title) => !known.includes(title));
  if (unknown !== undefined)
    throw new Refusal(`the column "${unknown}" is unknown. ${didYouMean(unknown, known)}${advice}`);
  const repeated = titles.find((title, index) => titles.indexOf(title) !== index);
  if (repeated !== undefined) throw new Refusal(`two columns are named "${repeated}". Remove one.`);
}

/** Where commas separate cells, `7,5` is a 7 and a 5 in the next column. */
function checkDecimalCommas(cells: readonly string[], header: readonly string[]): void {
  for (const column of ["points", "change"].filter((title) => header.includes(title))) {
    const at = header.indexOf(column);
    const pair = `${cells[at]},${cells[at + 1]}`;
    const next = header[at + 1];
    const isId =
      next === "assignment" || next === "student" || (next === "same as" && cells.length === header.length);
    if (!isId && /^'?[-+−]?\d+,\d\d?$/.test(pair))
      throw new Refusal(
        `the comma splits ${pair} into two cells. Write ${pair.replace(",", ".")}, or use two rows if you mean two values.`,
      );
  }
}

function correctionOf(cells: readonly string[], header: readonly string[], assignments: readonly string[]) {
  if (cells.some((text, index) => text !== "" && !header[index]))
    throw new Refusal(
      "a cell has no column. Put quotation marks around a name or comment that contains a comma.",
    );
  const cell = (column: (typeof correctionColumns)[number]) => cells[header.indexOf(column)] ?? "";
  const assignment = cell("assignment").toLowerCase();
  if (!assignments.includes(assignment))
    throw new Refusal(`the assignment is "${cell("assignment")}". Write one of ${assignments.join(", ")}.`);
  const correction = {
    assignment,
    student: cell("student"),
    points: numberIn(cell("points"), "points"),
    change: numberIn(cell("change"), "change"),
    sameAs: cell("same as"),
    comment: cell("comment"),
    note: cell("note"),
  };
  if (correction.student === "") throw new Refusal("the student is missing. Write an id or a name.");
  if (/^'?[-+−]/.test(cell("points")))
    throw new Refusal(`"points" is the new total. Write ${cell("points")} in the column "change".`);
  if (correction.points !== null && correction.sameAs !== "")
    throw new Refusal('"points" and "same as" both give the total. Remove one.');
  return correction;
}

/** A point or a comma separates decimals. More than two digits after it could be thousands. */
function numberIn(text: string, column: string): number | null {
  if (text === "") return null;
  const plain = text.replace(/^'/, "").replace("−", "-").replace(",", ".");
  if (/^[-+]?(\d{1,5}(\.\d\d?)?|\.\d\d?)$/.test(plain)) return Number(plain);
  throw new Refusal(`"${column}" is "${text}". Write a number with at most two decimals, such as 7.5.`);
}
