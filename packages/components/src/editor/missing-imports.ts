import { parseCell } from "@lightcone/cells";
import type { Importing } from "./import-edit.ts";

function namesIn(source: string, kind: "declares" | "references"): string[] {
  const parsed = parseCell(source);
  return parsed.ok ? parsed.cell[kind].map(({ name }) => name) : [];
}

/** The candidates that a source uses, although neither a cell nor the language defines them. */
export function missingImports(
  source: string,
  cells: readonly { readonly source: string }[],
  candidates: readonly Importing[],
): Importing[] {
  const used = new Set(namesIn(source, "references"));
  const defined = new Set(cells.flatMap((cell) => namesIn(cell.source, "declares")));
  return candidates.filter(({ name }) => used.has(name) && !defined.has(name) && !(name in globalThis));
}
