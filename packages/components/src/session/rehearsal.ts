/** The request that warms the sandbox for a cell before the reader asks for anything. */
import { inputNameOf } from "@lightcone/notebook/inputs";
import type { CellSource, RunRequest } from "../result.ts";
import { isLocked } from "./accepted.ts";
import { chainFor, type Notebook } from "./chain.ts";
import { sourcesAsWritten, sourcesSeenBy } from "./environment.ts";
import type { RunnableCell } from "./lesson.ts";
import type { Store } from "./store.ts";

/**
 * Null unless all code in the cell's chain is the author's, so a saved edit or the code of a link never runs unasked. Inputs
 * have their current values, which are data.
 */
export async function rehearsalOf(
  notebook: Notebook,
  cells: readonly RunnableCell[],
  store: Store,
  id: string,
): Promise<RunRequest | null> {
  // A chain needs all cells parsed. The parser remembers them, and one task for all would block the page.
  for (const { source } of sourcesSeenBy(cells, store.get(), id)) {
    await new Promise((resolve) => setTimeout(resolve));
    notebook.parseCell(source);
  }
  const state = store.get();
  if (isLocked(state, id)) return null;
  const written = new Map(sourcesAsWritten(cells, state).map((cell) => [cell.id, cell.source]));
  const { cells: chain, error } = chainFor(notebook, sourcesSeenBy(cells, state, id), id);
  const isAuthors = (cell: CellSource) =>
    inputNameOf(cell.id) !== null || cell.source === written.get(cell.id);
  if (error !== null || !chain.every(isAuthors)) return null;
  const { seed, budget } = cells.find((cell) => cell.id === id)!;
  return { chain, seed, budget };
}
