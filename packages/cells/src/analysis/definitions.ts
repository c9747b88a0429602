import type { Declaration } from "./declarations.ts";
import { parseTestId } from "./exercises/environment.ts";
import { parseInputId } from "./inputs.ts";
import { isVisibleAs, type Meaning } from "./names.ts";
import type { ParsedCell } from "./parse-cell.ts";

/** A cell of a notebook. A cell that cannot be parsed uses nothing. */
export type NotebookCell = {
  readonly id: string;
  readonly source: string;
  readonly parsed: ParsedCell;
  /** The names that it defines for the other cells. */
  readonly shares: readonly Declaration[];
  /** The names that it neither gives to other cells nor takes from them. */
  readonly privateNames: readonly string[];
  /** For an answer: the id of the scene that its exercise names. */
  readonly scene?: string | undefined;
};

export type Definition = { readonly cell: string; readonly declaration: Declaration };

export type Use = { readonly name: string; readonly meaning: Meaning };

export type Definitions = {
  /** All definitions of each name, in document order. */
  readonly byName: ReadonlyMap<string, readonly Definition[]>;
  /** The definitions that a use in the cell `user` can mean (NB-5 and NB-12 in `SPEC.md`). A global has none, and an ambiguous use has several. */
  resolve(user: string, use: Use): readonly Definition[];
};

export function indexDefinitions(cells: readonly NotebookCell[]): Definitions {
  const byName = new Map<string, Definition[]>();
  for (const { id, shares } of cells)
    for (const declaration of shares)
      byName.set(declaration.name, [...(byName.get(declaration.name) ?? []), { cell: id, declaration }]);
  const byId = new Map(cells.map((cell) => [cell.id, cell]));
  const exercises = indexScenes(cells);

  function resolve(user: string, { name, meaning }: Use): readonly Definition[] {
    const candidates = byName
      .get(name)
      ?.filter(({ cell, declaration }) => cell !== user && isVisibleAs(declaration.kind, meaning));
    const own = byId.get(user);
    if (candidates === undefined || (own !== undefined && lacksPrivately(own, name))) return [];
    const exercise = findOwnExercise(exercises, user);
    const preferred =
      candidates.find(({ cell }) => parseInputId(cell) !== null) ??
      candidates.find(({ cell }) => cell === exercise);
    if (preferred !== undefined) return [preferred];
    const isOfOwnScene = candidates.some(({ cell }) => cell === own?.scene);
    return isOfOwnScene ? candidates.filter(({ cell }) => !exercises.has(cell)) : candidates;
  }
  return { byName, resolve };
}

/** The exercise that names each scene, by the scene's id. */
export const indexScenes = (
  cells: readonly Pick<NotebookCell, "id" | "scene">[],
): ReadonlyMap<string, string> =>
  new Map(cells.flatMap(({ id, scene }) => (scene === undefined ? [] : [[scene, id]])));

/** The exercise whose scene or test has this id; null for any other cell. */
export const findOwnExercise = (scenes: ReadonlyMap<string, string>, id: string): string | null =>
  scenes.get(id) ?? parseTestId(id);

/** A cell that declares a private type can still use another cell's value with that name, and the other way round. */
const lacksPrivately = ({ privateNames, parsed }: NotebookCell, name: string): boolean =>
  privateNames.includes(name) && parsed.ok && !parsed.cell.declares.some((each) => each.name === name);

/** The definition that a use means; null if it is a global or ambiguous. */
export function resolveReference(user: string, use: Use, definitions: Definitions): Definition | null {
  const candidates = definitions.resolve(user, use);
  return candidates.length === 1 ? candidates[0]! : null;
}
