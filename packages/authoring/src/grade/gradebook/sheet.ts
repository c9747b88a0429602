/** The cells of a CSV file, and the form in which it was saved. */
import { decodeExport, type Encoding } from "@lightcone/mdx/encodings";
import { encodeText } from "@lightcone/mdx/load";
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
  readonly encoding: Encoding;
  /** A text in the file's encoding, with its byte order mark. */
  encode(text: string): Uint8Array;
};

/** @throws {Refusal} if the file is not a table. */
export function readSheet(bytes: Buffer, findHeader: HeaderFinder): Sheet {
  if (/^(504b0304|d0cf11e0)/.test(bytes.toString("hex", 0, 4)))
    throw new Refusal("this is a workbook. Export the table as CSV.");
  const file = decodeExport(bytes);
  // UTF-16 without a byte order mark has zero bytes from its first line on.
  if (file === null || /^[\r\n]*.*\0/.test(file.text))
    throw new Refusal(
      'the file is damaged, or its encoding is unknown. Export it again, or save it as "CSV UTF-8".',
    );
  const source = Buffer.from(file.text);
  const delimiter = findDelimiter(source, findHeader);
  const cells = splitCells(source, { delimiter });
  const firstRowEnd = cells[0]?.at(-1)?.end ?? 0;
  return {
    rows: cells.map((row) => row.map(plainText)),
    delimiter,
    exactText: (row, column) => cells[row]?.[column]?.text ?? "",
    isQuoted: (row, column) => cells[row]?.[column]?.isQuoted ?? false,
    lineEnd: source.toString("utf8", firstRowEnd, firstRowEnd + 2) === "\r\n" ? "\r\n" : "\n",
    encoding: file.encoding,
    encode: (text) => encodeText(text, file),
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
