/** The cells of a CSV file, and the form in which it was saved. */
import { isUtf8 } from "node:buffer";
import { encodingOf } from "@lightcone/lessons/decode-text";
import { CsvError, parse } from "csv-parse/sync";
import { Refusal } from "../refusal.ts";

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

type Cell = { readonly text: string; readonly isQuoted: boolean };

/** @throws {Refusal} if the file is not a table. */
export function readSheet(bytes: Buffer): Sheet {
  if (/^(504b0304|d0cf11e0)/.test(bytes.toString("hex", 0, 4)))
    throw new Refusal("this is a workbook. Export the table as CSV.");
  const { text, encode } = decoded(bytes);
  const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const source = Buffer.from(text.slice(mark.length));
  const delimiter = delimiterOf(text);
  const cells = cellsOf(source, delimiter);
  return {
    rows: cells.map((row) => row.map((cell) => cell.text.normalize("NFC").replace(/\s+/g, " ").trim())),
    delimiter,
    exactText: (row, column) => cells[row]?.[column]?.text ?? "",
    isQuoted: (row, column) => cells[row]?.[column]?.isQuoted ?? false,
    lineEnd: /\r?\n/.exec(text)?.[0] ?? "\n",
    encode: (other) => encode(mark + other),
  };
}

/** Reads any legacy encoding as Latin-1, which preserves every byte when the file is written again. */
function decoded(bytes: Buffer) {
  const found = encodingOf(bytes);
  if (found !== "utf-8" && bytes.length % 2 === 1)
    throw new Refusal("the file is incomplete. Export it again.");
  const encoding = found !== "utf-8" ? "utf16le" : isUtf8(bytes) ? "utf8" : "latin1";
  const ordered = (some: Buffer) => (found === "utf-16be" ? Buffer.from(some).swap16() : some);
  return {
    text: ordered(bytes).toString(encoding),
    encode: (text: string) => ordered(Buffer.from(text, encoding)),
  };
}

/** The delimiter that separates the most cells in the first lines. A comma inside a number or before a space is weaker evidence. */
function delimiterOf(text: string): string {
  const start = text.slice(0, 20_000).replace(/"[^"]*"/g, "");
  const count = (delimiter: string | RegExp) => start.split(delimiter).length - 1;
  const commas = count(",") - 0.9 * count(/(?<=\d),(?=\d)|, /);
  return ["\t", ";"].find((delimiter) => count(delimiter) > commas) ?? ",";
}

function cellsOf(source: Buffer, delimiter: string): Cell[][] {
  try {
    const rows: unknown = parse(source, {
      delimiter,
      record_delimiter: ["\r\n", "\n", "\r"],
      relax_quotes: true,
      relax_column_count: true,
      cast: (text, { quoting }): Cell => ({ text, isQuoted: quoting }),
    });
    return rows as Cell[][];
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new Refusal(`this is not a valid CSV file (${error.message}). Export it again.`);
  }
}
