/** Version 1 of the ledger has no marks, but its hashes vouch for the uploads that are still in its folder. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { hashOf, type Ledger } from "../ledger.ts";
import type { Gradebook } from "./gradebook.ts";
import { isNumber } from "./layouts.ts";
import { readSheet } from "./sheet.ts";

/** The mark in the latest such upload for each student, by the student's id. */
export async function readFormerMarks(
  book: Gradebook,
  { formerHashes, downloads }: Ledger,
  folder: string,
  assignment: string,
): Promise<Map<string, number[]>> {
  const uploads = [];
  for (const [name, hash] of formerHashes) {
    if (!/-graded(-new(-\d+)?)?(\.[^./]*)?$/.test(name)) continue;
    const path = join(folder, name);
    const bytes = await readFile(path).catch(() => null);
    if (bytes !== null && hashOf(bytes) === hash) uploads.push({ bytes, timeMs: (await stat(path)).mtimeMs });
  }
  const marks = uploads.sort((a, b) => a.timeMs - b.timeMs).flatMap(({ bytes }) => readMarks(book, bytes));
  // Moodle's uploads do not name their assignment.
  return new Map(marks.filter(([id]) => book.platform !== "Moodle" || downloads.has(`${assignment} ${id}`)));
}

/** An upload has some of the download's columns, under the same titles. */
function readMarks({ column, source }: Gradebook, upload: Buffer): [string, number[]][] {
  const [titles = [], ...rows] = readSheet(upload, ([first]) => (first?.includes(column) ? 0 : -1)).rows;
  const header = source.sheet.rows[source.headerAt]!;
  return rows.flatMap((row) => {
    const cells = header.map((title) => row[titles.indexOf(title)] ?? "");
    const student = source.layout.studentIn(cells);
    const mark = cells[source.markAt]!;
    if (student === null || !isNumber(mark)) return [];
    // A zero for Moodle is written as a millionth.
    return [[student.id, [Number(Number(mark.replace(",", ".")).toFixed(5))]]];
  });
}
