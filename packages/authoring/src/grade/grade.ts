import { stat, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { GradeCommand } from "../commands.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import { openCourseAt } from "../load.ts";
import { formatProblem } from "../problem.ts";
import { csvOf } from "./csv.ts";
import { columns, gradeRows, type Row } from "./grade-rows.ts";
import { readHandedIn } from "./handed-in.ts";
import { judgeReceipts, type GradingContext } from "./judge-receipts.ts";

type Surroundings = Omit<GradingContext, "course"> & {
  /** The folder of the course. */
  readonly course: string;
  readonly cwd: string;
  readonly print: (text: string) => void;
};

/**
 * Judges all receipts of a class and writes a table. The exit status is 0 if all answers pass, 1 if one fails, and 2 if a receipt
 * could not be judged or the table could not be made.
 */
export async function grade({ path, out }: GradeCommand, surroundings: Surroundings): Promise<number> {
  const { course: place, cwd, print, cache } = surroundings;
  const refuse = (reason: string) => (print(`✗ ${reason}\n`), 2);
  const folder = resolve(cwd, path);
  const found = await stat(folder).catch(() => null);
  if (found === null) return refuse(`There is no folder ${path}.`);
  if (!found.isDirectory())
    return refuse(`${path} is not a folder. To judge one receipt, write receipt FILE.`);
  const reader = openCourseAt(place, { cache, cwd });
  const course = await reader.course();
  if (!course.ok)
    return refuse(`The course cannot be read.\n${course.problems.map(formatProblem).join("\n")}`);

  try {
    const files = await readHandedIn(folder);
    if (files.length === 0) return refuse(`There are no receipts in ${path}.`);
    const receipts = files.flatMap(({ receipt }) => (typeof receipt === "string" ? [] : [receipt]));
    const judged = await judgeReceipts(receipts, { ...surroundings, course: reader });
    const results = new Map(receipts.map((receipt, place) => [receipt, judged[place]!]));
    const graded = files.flatMap((file) => {
      const { receipt } = file;
      const result = typeof receipt === "string" ? receipt : results.get(receipt)!;
      return [result].flat().map((each) => ({ ...file, judged: each }));
    });
    const rows = gradeRows(graded, course.value.title);
    const table = csvOf([columns, ...rows.map((row) => columns.map((column) => row[column]))]);
    if (out === null) print(table);
    else {
      await writeFile(resolve(cwd, out), `\uFEFF${table}`); // without this mark, Excel misreads accents
      print(`${out} has ${totals(rows)}.\n`);
    }
    return statusOf(rows);
  } catch (error) {
    if (error instanceof LibraryError)
      return refuse(`The library of the cells cannot be loaded: ${error.message}`);
    const { syscall, message } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    return refuse(`${message}.`); // a spreadsheet program may have locked the file
  }
}

function totals(rows: readonly Row[]): string {
  const results = ["passes", "repeated", "fails", "not judged"] as const;
  const counts = results
    .map((result) => [rows.filter((row) => row.result === result).length, result] as const)
    .filter(([count]) => count > 0);
  const files = new Set(rows.map(({ file }) => file)).size;
  return `${files === rows.length ? "" : `${rows.length} rows for `}${files} receipts: ${counts.map(([count, result]) => `${count} "${result}"`).join(", ")}`;
}

function statusOf(rows: readonly Row[]): number {
  if (rows.some(({ result }) => result === "fails")) return 1;
  return rows.some(({ result }) => result === "not judged") ? 2 : 0;
}
