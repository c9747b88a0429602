/** Finds the reader's edits that can make a difference to a cell (USE-2 and USE-3 in `SPEC.md`). */
import type { Declaration } from "./declarations.ts";
import type { NotebookCell } from "./definitions.ts";
import type { Notebook } from "./notebook.ts";
import { parseCell, type ParsedCell } from "./parse-cell.ts";
import { sliceStatements } from "./statements.ts";

/**
 * The ids of the edited cells that the cell `id` must run with. `originals` has the lesson's code of each edited cell, which
 * can take the place of all other edits.
 */
export function findUsedEdits(
  notebook: Notebook,
  originals: ReadonlyMap<string, string>,
  id: string,
): string[] {
  const { cells, getChain } = notebook;
  const edited = cells.filter((cell) => originals.has(cell.id));
  const chain = getChain(id);
  const used = new Set(originals.has(id) ? [id] : []);
  // The lesson's code of a cell may no longer fit an edit that it builds on.
  const buildsOnEdit = (other: string) =>
    chain.includes(other) && getChain(other).some((each) => used.has(each));
  while (used.size < edited.length) {
    const names = collectUsedNames(notebook, [id, ...used]);
    const next = edited
      .filter((cell) => !used.has(cell.id))
      .find((cell) => changesAnyName(cell, originals.get(cell.id)!, names) || buildsOnEdit(cell.id));
    if (next === undefined) break;
    used.add(next.id);
  }
  return edited.map((cell) => cell.id).filter((each) => used.has(each));
}

/** For each name, the cells whose definitions are used. */
type UsedNames = ReadonlyMap<string, ReadonlySet<string>>;

/** The names of other cells whose values these cells use, directly or indirectly. */
function collectUsedNames({ cells, findDefiners }: Notebook, ids: readonly string[]): UsedNames {
  const names = new Map<string, Set<string>>();
  function follow(user: string, name: string): void {
    const definers = names.get(name) ?? new Set();
    names.set(name, definers);
    for (const definer of findDefiners(user, { name, meaning: "value" })) {
      if (definers.has(definer)) continue;
      definers.add(definer);
      const { parsed } = cells.find(({ id }) => id === definer)!;
      if (!parsed.ok) continue;
      const uses = sliceStatements(parsed.cell.statements, [name]).flatMap((statement) => statement.uses);
      for (const free of listFreeValues(parsed)) if (uses.includes(free)) follow(definer, free);
    }
  }
  for (const { id, parsed } of cells)
    if (ids.includes(id)) for (const name of listFreeValues(parsed)) follow(id, name);
  return names;
}

const listFreeValues = (parsed: ParsedCell): string[] =>
  parsed.ok
    ? parsed.cell.references.filter(({ meaning }) => meaning === "value").map(({ name }) => name)
    : [];

/** Whether an edit has changed the code behind any of these names. */
function changesAnyName({ id, parsed, shares }: NotebookCell, original: string, names: UsedNames): boolean {
  const written = parseCell(original);
  // If the cell has a value with this name, only the uses of that value count.
  const isShared = (name: string) => shares.some((each) => each.name === name && each.kind !== "type");
  const isUsed = (name: string) => (isShared(name) ? names.get(name)?.has(id) === true : names.has(name));
  const selectNames = (declarations: readonly Declaration[]) =>
    declarations.map(({ name }) => name).filter(isUsed);
  if (!parsed.ok || !written.ok) return selectNames(shares).length > 0;
  const now = sliceStatements(parsed.cell.statements, selectNames(shares));
  const before = sliceStatements(written.cell.statements, selectNames(written.cell.declares));
  return now.length !== before.length || now.some(({ text }, place) => text !== before[place]!.text);
}
