import { indexScenes } from "./definitions.ts";
import type { Notebook } from "./notebook.ts";
import { parseCell } from "./parse-cell.ts";
import { declareWebNames, usesServices } from "./web-names.ts";

/**
 * A cell as a TypeScript module that exports everything the cell declares. The exports come after the source, so lines
 * and columns do not change. A cell that cannot be parsed exports nothing. Types are exported without `export type`,
 * because the aliases of `declareGlobals` could not refer to them otherwise. So a project with these modules must not
 * set `isolatedModules` or `verbatimModuleSyntax`.
 */
export function toModuleText(source: string): string {
  const parsed = parseCell(source);
  const declares = parsed.ok ? parsed.cell.declares : [];
  return `${source}\nexport { ${declares.map(({ name }) => name).join(", ")} };\n`;
}

/**
 * A TypeScript file that makes the names of the other cells visible in the cell `id`, including types, generics and
 * classes. With null, one file works for all cells, because a cell's own names take precedence over globals.
 * `modulePath` returns the path of a cell's module. With `hasServices`, the file also declares the globals of services. That is the
 * default if a cell imports them.
 */
export function declareGlobals(
  notebook: Notebook,
  id: string | null,
  modulePath: (id: string) => string,
  hasServices: boolean = usesServices(notebook.cells),
): string {
  const globals = findGlobalNames(notebook, id);
  const imports: string[] = [];
  const names: string[] = [];
  notebook.cells.forEach((cell, place) => {
    const declares = cell.shares.filter(({ name }) => globals.get(name) === cell.id);
    if (declares.length === 0) return;
    imports.push(`import * as cell${place} from ${JSON.stringify(modulePath(cell.id))};`);
    names.push(...declares.map(({ name }) => `  export import ${name} = cell${place}.${name};`));
  });
  const web = hasServices ? declareWebNames(new Set(globals.keys())) : "";
  return [...imports, "declare global {", ...names, "}", "export {};", web].join("\n");
}

/** The cell behind each global name, without the cell `except`: the first that defines it. A scene counts only if another cell uses its name. */
export function findGlobalNames(
  { cells, findDefiners }: Notebook,
  except: string | null = null,
): ReadonlyMap<string, string> {
  const scenes = indexScenes(cells);
  const isUsed = (definer: string, name: string) =>
    cells.some(
      ({ id, parsed }) =>
        parsed.ok &&
        parsed.cell.references.some((use) => use.name === name && findDefiners(id, use).includes(definer)),
    );
  const globals = new Map<string, string>();
  for (const { id, parsed, shares } of cells) {
    if (id === except || !parsed.ok) continue;
    for (const { name } of shares)
      if (!globals.has(name) && (!scenes.has(id) || isUsed(id, name))) globals.set(name, id);
  }
  return globals;
}

/** A name for which some code needs the definition in `cell`, which is not the global one. */
export type LocalName = { readonly name: string; readonly cell: string };

/** Returns a function that lists the local names of a source, which has the place of the cell `id`. */
export function createLocalNameFinder(notebook: Notebook): (id: string, source: string) => LocalName[] {
  const globals = findGlobalNames(notebook);
  const readable = new Set(notebook.cells.filter(({ parsed }) => parsed.ok).map(({ id }) => id));
  return (id, source) => {
    const parsed = parseCell(source);
    if (!parsed.ok) return [];
    const { references, declares, imports } = parsed.cell;
    const taken = new Set([
      ...declares.map(({ name }) => name),
      ...imports.flatMap(({ names }) => names.map(({ local }) => local)),
    ]);
    return references.flatMap((use) => {
      const { name } = use;
      const [cell] = notebook.findDefiners(id, use);
      if (cell === undefined || !readable.has(cell) || globals.get(name) === cell || taken.has(name))
        return [];
      taken.add(name);
      return [{ name, cell }];
    });
  };
}

/** The imports that hide the globals with these names. They can follow the source, so lines and columns do not change. */
export const importLocalNames = (names: readonly LocalName[], modulePath: (id: string) => string): string =>
  names.map(({ name, cell }) => `\nimport { ${name} } from ${JSON.stringify(modulePath(cell))};`).join("");
