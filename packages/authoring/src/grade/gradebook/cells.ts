/** Splits a table into cells. The delimiter is the one that reveals the header, so the content of a cell has no say. */
import { CsvError, parse, type Options } from "csv-parse/sync";
import { Refusal } from "../../command/refusal.ts";

/** `end` is the offset of the first byte after the cell. */
type Cell = { readonly text: string; readonly end: number; readonly isQuoted: boolean };

/** Gives the index of the header among the first rows of a table, or -1. */
export type HeaderFinder = (rows: readonly (readonly string[])[]) => number;

const delimiters = [",", ";", "\t"];
/** These rows include the header, any titles above it, and some students. */
const sampleRows = 50;
const sampleCells = 50_000;
/** A short cell takes far more memory than it has bytes, so a limit on the file's size is not enough. */
const maxCells = 10_000_000;

/** The text of a cell in one line, without spaces around it. */
export function plainText({ text }: Cell): string {
  // Normalizing takes quadratic time for a pile of accents. No language needs more than 30 (Unicode Standard Annex 15).
  const composed = /\p{M}{31}/u.test(text) ? text : text.normalize("NFC");
  return composed.replace(/\s+/g, " ").trim();
}

/**
 * If several delimiters reveal a header, the one that comes first in the file counts, because the others are inside cells. A table
 * without a known header gets its first delimiter, so that the caller can say what the header lacks.
 */
export function findDelimiter(source: Buffer, findHeader: HeaderFinder): string {
  const samples = delimiters.map((delimiter) => ({ delimiter, rows: firstRows(source, delimiter) }));
  const earliest = (findRow: (rows: Cell[][]) => Cell[] | undefined) =>
    samples
      .flatMap(({ delimiter, rows }) => {
        const first = findRow(rows)?.[0];
        return first === undefined ? [] : [{ delimiter, offset: first.end }];
      })
      .sort((a, b) => a.offset - b.offset)[0]?.delimiter;
  return (
    earliest((rows) => rows[findHeader(rows.map((row) => row.map(plainText)))]) ??
    earliest((rows) => rows.find((row) => row.length > 1)) ??
    ","
  );
}

/** With a wrong delimiter, a quote may never close, or one text may become countless cells. The rows before that still count. */
function firstRows(source: Buffer, delimiter: string): Cell[][] {
  const rows: Cell[][] = [];
  const keep = (row: unknown) => void rows.push(row as Cell[]);
  try {
    splitCells(source, { delimiter, to: sampleRows, on_record: keep }, sampleCells);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
  }
  return rows;
}

/** @throws {Refusal} if the text is not CSV, or has too many cells. */
export function splitCells(source: Buffer, options: Options, limit = maxCells): Cell[][] {
  let count = 0;
  try {
    const rows: unknown = parse(source, {
      ...options,
      record_delimiter: ["\r\n", "\n", "\r"],
      relax_quotes: true,
      relax_column_count: true,
      cast(text, { bytes, quoting }): Cell {
        if (++count > limit)
          throw new Refusal(`it has more than ${limit / 1e6} million cells. Export fewer columns.`);
        return { text, end: bytes, isQuoted: quoting };
      },
    });
    return rows as Cell[][];
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new Refusal(`this is not a valid CSV file (${error.message}). Export it again.`);
  }
}
