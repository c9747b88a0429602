/** The cells of a CSV file, and the form in which it was saved. */
import { isUtf8 } from "node:buffer";
import { encodingOf } from "@lightcone/lessons/decode-text";
import { Refusal } from "../../command/refusal.ts";
import { findDelimiter, plainText, splitCells, type HeaderFinder } from "./cells.ts";

export type Sheet = {
  /** The texts of the cells, without spaces around them. */
  readonly rows: readonly (readonly string[])[];
  readonly delimiter: string;
  /** The text of a cell as it is in the file. */
  exactText(row: number, column: number): string;
  isQuoted(row: number, column: number): boolean;
  readonly lineEnd: string;
  /** A text in the file's encoding, with its byte order mark. */
  encode(text: string): Uint8Array;
};

/** @throws {Refusal} if the file is not a table. */
export function readSheet(bytes: Buffer, findHeader: HeaderFinder): Sheet {
  if (/^(504b0304|d0cf11e0)/.test(bytes.toString("hex", 0, 4)))
    throw new Refusal("this is a workbook. Export the table as CSV.");
  const { text, encode } = decoded(bytes);
  const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const source = Buffer.from(text.slice(mark.length));
  const delimiter = findDelimiter(source, findHeader);
  const cells = splitCells(source, { delimiter });
  const firstRowEnd = cells[0]?.at(-1)?.end ?? 0;
  return {
    rows: cells.map((row) => row.map(plainText)),
    delimiter,
    exactText: (row, column) => cells[row]?.[column]?.text ?? "",
    isQuoted: (row, column) => cells[row]?.[column]?.isQuoted ?? false,
    lineEnd: source.toString("utf8", firstRowEnd, firstRowEnd + 2) === "\r\n" ? "\r\n" : "\n",
    encode: (other) => encode(mark + other),
  };
}

/**
 * Nothing shows which cell a short row lacks, so all its cells may be in the wrong columns. Only the last columns may be left out, if
 * they have no title.
 * @throws {Refusal} if the row is short.
 */
export function requireAllCells(sheet: Sheet, row: number, headerAt: number, advice: string): void {
  const width = sheet.rows[headerAt]!.findLastIndex(Boolean) + 1;
  const { length } = sheet.rows[row]!;
  if (length < width)
    throw new Refusal(`line ${findLine(sheet, row)} has ${length} of ${width} cells. ${advice}`);
}

/** The line of the file on which a row begins. A cell may have several lines. */
function findLine({ rows, exactText }: Sheet, row: number): number {
  const above = rows.slice(0, row).flatMap((cells, at) => cells.map((_, column) => exactText(at, column)));
  return row + above.join().split(/\r\n|\n|\r/).length;
}

/** Reads any legacy encoding as Latin-1, which preserves every byte when the file is written again. */
function decoded(bytes: Buffer) {
  const found = encodingOf(bytes);
  if (found !== "utf-8" && bytes.length % 2 === 1)
    throw new Refusal("the file is incomplete. Export it again.");
  const hasUtf8Mark = bytes.toString("hex", 0, 3) === "efbbbf";
  const encoding = found !== "utf-8" ? "utf16le" : hasUtf8Mark || isUtf8(bytes) ? "utf8" : "latin1";
  const ordered = (some: Buffer) => (found === "utf-16be" ? Buffer.from(some).swap16() : some);
  return {
    text: ordered(bytes).toString(encoding),
    encode: (text: string) => ordered(Buffer.from(text, encoding)),
  };
}
