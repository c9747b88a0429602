/** The table of a learning platform, with the column to fill. */
import { Refusal } from "../../command/refusal.ts";
import type { Platform } from "../submissions/platforms.ts";
import type { HeaderFinder } from "./cells.ts";
import { isNumber, layoutOf, type Layout, type Listed } from "./layouts.ts";
import { readSheet, requireAllCells, type Sheet } from "./sheet.ts";

/** A student of the table. `cell` is their present mark. */
export type Enrolled = Listed & {
  readonly row: number;
  readonly cell: string;
};

export type Gradebook = {
  readonly platform: Platform;
  readonly students: readonly Enrolled[];
  /** The title of the column. */
  readonly column: string;
  /** The possible points of the column; 0 if the table has none. */
  readonly possible: number;
  /** Reads a number in the language of the table. */
  numberIn(cell: string): number;
  /** The present comment for a student. Null if the table has no column for comments. */
  commentFor(student: Enrolled): string | null;
  /** The form of the download, which the upload follows. */
  readonly source: {
    readonly sheet: Sheet;
    readonly layout: Layout;
    readonly headerAt: number;
    readonly markAt: number;
    readonly decimalSign: string;
  };
};

/** People add titles and empty rows above the header. */
const mostRowsAbove = 10;

const findHeader: HeaderFinder = (rows) =>
  rows.slice(0, mostRowsAbove).findIndex((row, index) => layoutOf(row, rows.slice(index + 1)) !== null);

/** @throws {Refusal} if the file is not the table of a platform, or if it is unclear which column to fill. */
export function readGradebook(bytes: Buffer, columnName?: string): Gradebook {
  const sheet = readSheet(bytes, findHeader);
  for (const [top, header] of sheet.rows.slice(0, mostRowsAbove).entries()) {
    const layout = layoutOf(header, sheet.rows.slice(top + 1));
    if (layout === null) continue;
    for (const [row, cells] of sheet.rows.entries())
      if (row > top && (cells === layout.pointsRow || layout.studentIn(cells) !== null))
        requireAllCells(sheet, row, top, "Export the table again, or add the missing cells.");
    const column = findColumn(header, layout, columnName);
    const students = sheet.rows.flatMap((cells, row) => {
      const student = row > top && cells.join() !== header.join() ? layout.studentIn(cells) : null;
      if (student !== null && cells.slice(header.length).some(Boolean))
        throw new Refusal(`row ${row + 1} has more cells than the header. Export the table again.`);
      return student === null ? [] : [{ ...student, row, cell: cells[column.index] ?? "" }];
    });
    const point = decimalPointIn(column.possible, layout.platform) ?? decimalPointOf(sheet, top, layout);
    const { platform, commentsAt } = layout;
    return {
      platform,
      column: column.text,
      students,
      possible: numberIn(column.possible, point),
      numberIn: (cell) => numberIn(cell, point),
      commentFor: ({ row }) => (commentsAt === undefined ? null : sheet.exactText(row, commentsAt)),
      source: { sheet, layout, headerAt: top, markAt: column.index, decimalSign: point },
    };
  }
  throw new Refusal(
    "this is not a table of Canvas, Blackboard or Brightspace, nor the grading worksheet of a Moodle assignment. Export it again, and do not edit it. For your own spreadsheet, use --marks FILE instead.",
  );
}

function findColumn(header: readonly string[], layout: Layout, name: string | undefined) {
  const columns = header.flatMap((text, index) => {
    const column = layout.columnAt(index);
    return column === null ? [] : [{ ...column, text, index }];
  });
  const wanted = name?.normalize("NFC").replace(/\s+/g, " ").trim().toLowerCase();
  const found = columns.filter(
    ({ text, title }) => wanted === undefined || [text, title].some((each) => each.toLowerCase() === wanted),
  );
  const listed = (some: typeof columns) => some.map(({ text }) => `"${text}"`).join(", ");
  if (found.length === 1) return found[0]!;
  if (found.length > 1 && name === undefined)
    throw new Refusal(`several columns take points. Add --column with one of ${listed(found)}.`);
  if (found.length > 1)
    throw new Refusal(`several columns are named "${name}". Write one of ${listed(found)}.`);
  const advice =
    columns.length === 0
      ? `Create an assignment with points in ${layout.platform}, and export the table again.`
      : `Write one of ${listed(columns)}.`;
  const problem = name === undefined ? "no column takes points" : `no column for points is named "${name}"`;
  throw new Refusal(`${problem}. ${advice}`);
}

/** `5.000` is five in one language, and five thousand in another. */
const ambiguous = /^[1-9][.,]\d{3}$/;

function numberIn(text: string, point: string): number {
  const grouping = ambiguous.test(text) && !text.includes(point) ? /[.,]/ : / |[.,](?=\d{3}[.,])/g;
  return Number(text.replace(grouping, "").replace(",", "."));
}

/** Moodle and Brightspace do not group thousands in the possible points, and Blackboard does not pad them with zeros. */
function decimalPointIn(possible: string, platform: Platform): string | undefined {
  const last = /[.,](?=\d+$)/.exec(possible)?.[0];
  if (!ambiguous.test(possible) || platform === "Moodle" || platform === "Brightspace") return last;
  if (platform === "Blackboard" && possible.endsWith("0")) return last === "." ? "," : ".";
  return undefined;
}

/** The totals of Canvas and Brightspace, which take no points. */
const totalTitle = /(Current|Final) (Score|Points)|(Numerator|Denominator)$/;

/** The platform reads numbers in the language in which it wrote them. Only marks show it, because people write the other cells. */
function decimalPointOf({ rows, delimiter }: Sheet, headerAt: number, layout: Layout): string {
  const decimals = /[.,](?=(\d\d?|\d{4,})$)/;
  const hasMarks = rows[headerAt]!.map((title, at) => layout.columnAt(at) !== null || totalTitle.test(title));
  const example = rows
    .slice(headerAt + 1)
    .flatMap((row) => row.filter((_, at) => hasMarks[at]))
    .find((cell) => isNumber(cell) && decimals.test(cell) && !Number.isNaN(numberIn(cell, ".")));
  return decimals.exec(example ?? "")?.[0] ?? (delimiter === ";" ? "," : ".");
}
