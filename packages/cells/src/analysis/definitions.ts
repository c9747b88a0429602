import type { Declaration } from "./declarations.ts";
import { isVisibleAs, type Meaning } from "./names.ts";
import type { ParsedCell } from "./parse-cell.ts";

/** A cell of a notebook. A cell that cannot be parsed uses nothing. */
export type NotebookCell = {
  readonly id: string;
  readonly source: string;
  readonly parsed: ParsedCell;
  /** The names that it defines for the other cells. */
  readonly shares: readonly Declaration[];
  /** The names that it defines only for itself, because other cells have their own definition. */
  readonly privateNames: readonly string[];
};

/** The first cell that defines each name, in document order. */
export type Definitions = ReadonlyMap<string, Definition>;
export type Definition = { readonly cell: string; readonly declaration: Declaration };

export function indexDefinitions(cells: readonly NotebookCell[]): Definitions {
  const definitions = new Map<string, Definition>();
  for (const { id, shares } of cells)
    for (const declaration of shares)
      if (!definitions.has(declaration.name)) definitions.set(declaration.name, { cell: id, declaration });
  return definitions;
}

/** The definition that a reference uses; null if no cell defines the name with this meaning. */
export function resolveReference(
  use: { readonly name: string; readonly meaning: Meaning },
  definitions: Definitions,
): Definition | null {
  const definition = definitions.get(use.name);
  return isVisibleAs(definition?.declaration.kind, use.meaning) ? (definition ?? null) : null;
}
