import type { Declaration } from "./declarations.ts";
import { findOwnExercise, indexScenes } from "./definitions.ts";
import { parseCell, type ParsedCell } from "./parse-cell.ts";

/** A cell as the author or the reader wrote it. */
export type CellText = {
  readonly id: string;
  readonly source: string;
  /** The lesson's own code of a cell that the reader has changed. */
  readonly original?: string | undefined;
  /** The names that the cell neither gives to other cells nor takes from them. `createNotebook` finds them if they are missing. */
  readonly privateNames?: readonly string[] | undefined;
  /** For an answer: the id of the scene that its exercise names. */
  readonly scene?: string | undefined;
};

/** A name that the reader defined for one cell only, and the cell whose definition all others use; null if it is a global. */
export type PrivateName = { readonly declaration: Declaration; readonly rival: string | null };

const getDeclaredNames = (parsed: ParsedCell): readonly Declaration[] =>
  parsed.ok ? parsed.cell.declares : [];

/** The names that a cell defines. A changed cell with a syntax error still defines the names of the lesson's code. */
export function getCellDeclarations({ source, original = source }: CellText): readonly Declaration[] {
  const parsed = parseCell(source);
  return getDeclaredNames(parsed.ok ? parsed : parseCell(original));
}

/**
 * The names that each changed cell keeps to itself (NB-9 in `SPEC.md`), by the id of the cell. The lesson's
 * cells then work as written, whatever names a reader chooses.
 */
export function findPrivateNames(cells: readonly CellText[]): ReadonlyMap<string, readonly PrivateName[]> {
  const found = new Map<string, readonly PrivateName[]>();
  const changed = cells.filter(isChanged);
  if (changed.length === 0) return found;

  const owners = findOwners(cells);
  const globals = findGlobals(
    cells.filter((cell) => !isChanged(cell)),
    owners,
  );
  const defines = new Map(
    cells.map((cell) => [cell.id, new Set(getCellDeclarations(cell).map(({ name }) => name))]),
  );

  /** The changed cell that shares each name that no cell of the lesson defines any more. */
  const takers = new Map<string, string>();
  for (const cell of changed) {
    const names = getCellDeclarations(cell).flatMap((declaration): PrivateName[] => {
      const { name } = declaration;
      const written = owners.get(name) ?? [];
      if (written.includes(cell.id)) return [];
      const owner = written.find((id) => defines.get(id)!.has(name));
      if (owner !== undefined) return [{ declaration, rival: owner }];
      if (globals.has(name)) return [{ declaration, rival: null }];
      const taker = takers.get(name);
      if (taker !== undefined) return [{ declaration, rival: taker }];
      takers.set(name, cell.id);
      return [];
    });
    found.set(cell.id, names);
  }
  return found;
}

/**
 * The repeated names that an answer no longer defines, by the ids of the answer, its scene and its test (NB-13 in `SPEC.md`).
 * Otherwise an empty answer would pass with the solution of another exercise.
 */
export function findMissingNames(cells: readonly CellText[]): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  const changed = cells.filter(isChanged);
  if (changed.length === 0) return found;

  const owners = findOwners(cells);
  const scenes = indexScenes(cells);
  for (const answer of changed) {
    const kept = getCellDeclarations(answer).map(({ name }) => name);
    const missing = getDeclaredNames(parseCell(answer.original!))
      .map(({ name }) => name)
      .filter((name) => !kept.includes(name) && owners.get(name)!.length > 1);
    const judges = cells.filter(({ id }) => findOwnExercise(scenes, id) === answer.id);
    if (missing.length === 0 || judges.length === 0) continue;
    for (const { id } of [answer, ...judges]) found.set(id, missing);
  }
  return found;
}

/** The cells that define each name in the lesson as written. */
function findOwners(cells: readonly CellText[]): ReadonlyMap<string, readonly string[]> {
  const owners = new Map<string, readonly string[]>();
  for (const { id, source, original = source } of cells)
    for (const { name } of getDeclaredNames(parseCell(original)))
      owners.set(name, [...(owners.get(name) ?? []), id]);
  return owners;
}

const isChanged = ({ source, original = source }: CellText) => source !== original;

/** The names that these cells use although no cell defines them. */
function findGlobals(cells: readonly CellText[], owners: ReadonlyMap<string, unknown>): ReadonlySet<string> {
  const used = cells.flatMap(({ source }) => {
    const parsed = parseCell(source);
    return parsed.ok ? parsed.cell.references.map(({ name }) => name) : [];
  });
  return new Set(used.filter((name) => !owners.has(name)));
}
