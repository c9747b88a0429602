import { parseCell, type Cell, type CellProblem, type Import, type Position } from "../analysis/index.ts";
import type { Change } from "@lightcone/services/compile";
import { transform } from "sucrase";
import type { CellError, CellSource } from "./result.ts";
import { findLineStarts, createPositionMapper, type SourceMap } from "./source-map.ts";

/** A cell as the body of a JavaScript function, with the same lines as its source. */
export type Transpiled = CellSource & {
  /**
   * Statements that end with `return [value, { names }]`: the value of the last expression, and the values of the names
   * that the cell defines. Imports are left out, because their values are passed as parameters.
   */
  readonly code: string;
  readonly cell: Cell;
  /** @internal */
  readonly map: SourceMap;
  /** Converts a position in the code to the position in the source. Both count from 1. */
  placeOf(line: number, column: number): Position;
};

export type TranspileResult =
  | { readonly ok: true; readonly transpiled: Transpiled }
  | { readonly ok: false; readonly error: CellError };

/** Recent results, because moving a slider runs the same cells again and again. */
const remembered = new Map<string, TranspileResult>();
/** More than the cells of the longest chain, which would otherwise all be converted again. */
const mostRemembered = 500;

/** Converts a cell to JavaScript and keeps its lines. A syntax error is returned with its position. */
export function transpile(cell: CellSource): TranspileResult {
  const key = `${cell.id}\n${cell.source}`;
  const known = remembered.get(key);
  if (known !== undefined) return known;
  const result = transpileUncached(cell);
  if (remembered.size >= mostRemembered) remembered.clear();
  remembered.set(key, result);
  return result;
}

function transpileUncached({ id, source }: CellSource): TranspileResult {
  const parsed = parseCell(source);
  if (!parsed.ok) return { ok: false, error: toSyntaxError(id, parsed.problem) };
  const { cell } = parsed;
  const { text, inserted } = insertReturn(maskImports(source, cell.imports), cell);
  try {
    const { code, sourceMap } = transform(text, {
      transforms: ["typescript"],
      disableESTransforms: true,
      keepUnusedImports: true,
      filePath: "cell",
      sourceMapOptions: { compiledFilename: "cell" },
    });
    const map = {
      inserted,
      mappings: sourceMap?.mappings ?? "",
      lineStarts: findLineStarts(code),
      rewrites: [],
    };
    return {
      ok: true,
      transpiled: { id, source, code, cell, map, placeOf: createPositionMapper(code, map) },
    };
  } catch (error) {
    return { ok: false, error: toSyntaxError(id, describeSucraseError(error)) };
  }
}

/** The same cell with other code, which these changes have made of its own. */
export function replaceCode(transpiled: Transpiled, code: string, changes: readonly Change[]): Transpiled {
  const map = { ...transpiled.map, rewrites: [...transpiled.map.rewrites, changes] };
  return { ...transpiled, code, map, placeOf: createPositionMapper(code, map) };
}

const toSyntaxError = (cell: string, problem: CellProblem): CellError => ({
  kind: "syntax",
  cell,
  ...problem,
});

/** Replaces imports with spaces, so that lines and columns stay the same. */
function maskImports(source: string, imports: readonly Import[]): string {
  let text = source;
  for (const { start, end } of imports)
    text = text.slice(0, start) + text.slice(start, end).replace(/[^\n\r]/g, " ") + text.slice(end);
  return text;
}

const opening = "return [(";

/** Makes the code return its last expression. */
function insertReturn(source: string, { lastExpression, declares }: Cell) {
  const values = declares.filter(({ kind }) => kind !== "type").map(({ name }) => name);
  const names = `{ ${values.join(", ")} }`;
  if (lastExpression === null) return { text: `${source}\nreturn [void 0, ${names}];`, inserted: null };
  const { start, end } = lastExpression;
  const before = source.slice(0, start).split("\n");
  const first = { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
  return {
    text: `${source.slice(0, start)}${opening}${source.slice(start, end)}), ${names}]${source.slice(end)}`,
    inserted: { ...first, length: opening.length },
  };
}

/** Sucrase parses almost all TypeScript. If it fails, its message contains the position. */
function describeSucraseError(error: unknown): CellProblem {
  const message = error instanceof Error ? error.message : "";
  const [, line = "1", column = "1"] = /\((\d+):(\d+)\)$/.exec(message) ?? [];
  return {
    line: Number(line),
    column: Number(column),
    message: "This is TypeScript that a cell cannot run yet.",
    hint: "Write it in a simpler way.",
  };
}
