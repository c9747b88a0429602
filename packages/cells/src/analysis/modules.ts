import type { Declaration } from "./declarations.ts";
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
 * A TypeScript file that makes the names of all other cells visible in the cell `id`, including types, generics and
 * classes. With null, one file works for all cells, because a cell's own names take precedence over globals.
 * `modulePath` returns the path of a cell's module. With `hasServices`, the file also declares the globals of services. That is the
 * default if a cell imports them.
 */
export function declareGlobals(
  { cells }: Notebook,
  id: string | null,
  modulePath: (id: string) => string,
  hasServices: boolean = usesServices(cells),
): string {
  const seen = new Set<string>();
  const isFirst = ({ name }: Declaration) => !seen.has(name) && seen.add(name);
  const imports: string[] = [];
  const names: string[] = [];
  cells.forEach((cell, place) => {
    if (cell.id === id || !cell.parsed.ok) return;
    const declares = cell.shares.filter(isFirst);
    if (declares.length === 0) return;
    imports.push(`import * as cell${place} from ${JSON.stringify(modulePath(cell.id))};`);
    names.push(...declares.map(({ name }) => `  export import ${name} = cell${place}.${name};`));
  });
  const web = hasServices ? declareWebNames(seen) : "";
  return [...imports, "declare global {", ...names, "}", "export {};", web].join("\n");
}
