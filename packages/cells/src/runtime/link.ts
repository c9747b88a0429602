import type { Import, ImportedName } from "../analysis/index.ts";
import { isCourseModule } from "../analysis/module-names.ts";
import { findSourceModule, rootModule, rootValues } from "../analysis/root-module.ts";
import { adviseRenaming, isFormerName } from "../analysis/former-names.ts";
import type { Exports, Library } from "./library.ts";
import type { CellError } from "./result.ts";

type Modules = ReturnType<Library["modules"]>;

/** The imports of a cell by their local names, or the error for the first one that fails. */
export type Linked =
  | { readonly ok: true; readonly scope: ReadonlyMap<string, unknown> }
  | { readonly ok: false; readonly error: CellError };

/** Looks up a cell's imports in the loaded modules. `names` are the names of all modules. */
export function link(
  id: string,
  imports: readonly Import[],
  entryPoints: Modules,
  names: readonly string[] = Object.keys(entryPoints),
): Linked {
  const scope = new Map<string, unknown>();
  for (const statement of imports) {
    const { module } = statement;
    const isRoot = module === rootModule && !Object.hasOwn(entryPoints, module);
    const missing = (isRoot ? listSourceModules(statement) : [module]).find(
      (each) => !Object.hasOwn(entryPoints, each),
    );
    if (missing !== undefined)
      return { ok: false, error: describeUnknownModule(id, { ...statement, module: missing }, names) };
    const exported = isRoot ? collectRootExports(entryPoints) : entryPoints[module]!;
    for (const name of statement.names) {
      if (name.isTypeOnly) continue;
      if (name.imported !== "*" && !Object.hasOwn(exported, name.imported)) {
        const hint = isRoot
          ? suggestModules(name.imported, entryPoints)
          : suggestExports(name.imported, Object.keys(exported).sort());
        return { ok: false, error: describeUnknownExport(id, statement, name, hint) };
      }
      scope.set(name.local, name.imported === "*" ? exported : exported[name.imported]);
    }
  }
  return { ok: true, scope };
}

/** The modules whose code an import from the root needs. */
const listSourceModules = ({ names }: Import): string[] =>
  names
    .filter(({ isTypeOnly }) => !isTypeOnly)
    .flatMap(({ imported }) => rootValues.filter((name) => imported === "*" || imported === name))
    .map((name) => findSourceModule(name)!);

/** The values of the root whose source modules are loaded. They come from the library, so they use its meter. */
function collectRootExports(entryPoints: Modules): Exports {
  const entries = rootValues.flatMap((name) => {
    const sourceModule = entryPoints[findSourceModule(name)!];
    return sourceModule !== undefined && Object.hasOwn(sourceModule, name)
      ? [[name, sourceModule[name]] as const]
      : [];
  });
  return Object.freeze(Object.fromEntries(entries));
}

const describeUnknownModule = (
  cell: string,
  { module, line, column }: Import,
  names: readonly string[],
): CellError => {
  const place = { cell, line, column };
  if (names.includes(module))
    return {
      kind: "crashed",
      ...place,
      message: `The module "${module}" is not loaded.`,
      hint: "Run the cell again; if that does not help, reload the page.",
    };
  return {
    kind: "name",
    ...place,
    message: `There is no module "${module}" for cells.`,
    detail: { code: "unknown-module", module },
    hint: adviseOnModule(module, names),
  };
};

function adviseOnModule(module: string, names: readonly string[]): string {
  if (isFormerName(module)) return adviseRenaming(module);
  if (isCourseModule(module))
    return "Check the name. An answer can import a module of the course only if the starter code or a cell does.";
  if (names.length === 0) return "There are no modules that a cell can import here.";
  return `A cell can import from ${formatNames(names)}.`;
}

const describeUnknownExport = (
  cell: string,
  { module }: Import,
  { imported, line, column }: ImportedName,
  hint: string,
): CellError => ({
  kind: "name",
  cell,
  line,
  column,
  message: `"${module}" has no ${imported === "default" ? "default export" : `\`${imported}\``}.`,
  hint,
});

/** The largest number of names that a hint lists. */
const few = 8;

/** Some of the names, quoted: those of whole packages first. */
function formatNames(names: readonly string[]): string {
  const short = [...names].sort((a, b) => a.split("/").length - b.split("/").length).slice(0, 3);
  const quoteNames = (some: readonly string[]) => some.map((name) => `"${name}"`).join(", ");
  if (names.length <= few) return quoteNames(names);
  return `the packages of this course only, such as ${quoteNames(short)}. The editor suggests all of them while you type an import`;
}

/** The exported names if there are few, else those that are similar to the one that is missing. */
function suggestExports(missing: string, names: readonly string[]): string {
  if (names.length <= few) return `It has ${formatAsCode(names)}.`;
  const similar = findSimilarNames(missing, names);
  return similar.length > 0
    ? `Similar names in it are ${formatAsCode(similar)}.`
    : `It has ${names.length} other names. The editor lists them inside the braces of the import.`;
}

/** Names the loaded modules that have a name which the root lacks. */
function suggestModules(missing: string, entryPoints: Modules): string {
  const owners = Object.keys(entryPoints).filter((module) => Object.hasOwn(entryPoints[module]!, missing));
  if (owners.length > 0) return `Import it from ${owners.map((module) => `"${module}"`).join(" or ")}.`;
  if (findSourceModule(missing) !== undefined && !rootValues.includes(missing))
    return "It is a type, not a value.";
  const similar = findSimilarNames(missing, rootValues);
  const others = `It has only the most common names; the others are in modules such as "lightcone/simulation" and "lightcone/checkers".`;
  return similar.length > 0 ? `Similar names in it are ${formatAsCode(similar)}. ${others}` : others;
}

function findSimilarNames(missing: string, names: readonly string[]): string[] {
  const start = missing.slice(0, 4).toLowerCase();
  return names.filter((name) => name.toLowerCase().includes(start)).slice(0, few);
}

const formatAsCode = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(", ");
