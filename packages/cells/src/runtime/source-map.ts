/** Leads from compiled code back to its source. Every step of the compiler keeps the lines, so only columns differ. */
import type { Position } from "../analysis/index.ts";
import { type Change, originalOffset } from "@lightcone/services/compile";
import { readColumns, toSourceColumn, type Columns } from "./columns.ts";

/** The steps from a source to its code, in their order. They are plain data, so that another realm can use the code. */
export type SourceMap = {
  /** The text that was inserted to return the last expression; null if the cell has none. */
  readonly inserted: (Position & { readonly length: number }) | null;
  /** What removing the types has done; see `readColumns`. */
  readonly mappings: string;
  /** The offsets at which the lines began after that. */
  readonly lineStarts: readonly number[];
  /** The changes of each further step. */
  readonly rewrites: readonly (readonly Change[])[];
};

export function findLineStarts(code: string): number[] {
  const starts = [0];
  for (let end = code.indexOf("\n"); end !== -1; end = code.indexOf("\n", end + 1)) starts.push(end + 1);
  return starts;
}

/** Returns a function that converts a position in the code to the position in the source. Both count from 1. */
export function createPositionMapper(code: string, { inserted, mappings, lineStarts, rewrites }: SourceMap) {
  let columns: Columns | null = null;
  return (line: number, columnInCode: number): Position => {
    columns ??= readColumns(mappings);
    const offset = rewrites.reduceRight(
      originalOffset,
      (findLineStarts(code)[line - 1] ?? 0) + columnInCode - 1,
    );
    const column = toSourceColumn(columns, line - 1, Math.max(0, offset - (lineStarts[line - 1] ?? 0))) + 1;
    if (line !== inserted?.line || column < inserted.column) return { line, column };
    return { line, column: Math.max(inserted.column, column - inserted.length) };
  };
}
