import { isOfTypes } from "../allowed-imports.ts";
import { isOfLabAnswer } from "../exercises/lab.ts";
import type { Import } from "../imports.ts";
import type { CellText } from "../private-names.ts";
import type { CellProblem } from "../rules.ts";
import { readModule, replaceRange, type Module } from "./read-module.ts";

/** `cell` is the path of the file. */
export type FileProblem = CellProblem & { readonly cell: string };

/** The parts of a `Module` that linking needs. */
export type Outline = Omit<Module, "cell"> & {
  readonly cell: {
    readonly imports: readonly Import[];
    readonly declares: readonly { readonly name: string }[];
  };
};

/** Gives the path of the file that a relative import means. */
export type Resolve = (module: string, importer: string) => string;

export const isRelative = ({ module }: Import): boolean => /^\.\.?\//.test(module);

/** The path that a relative import means. Like TypeScript, it accepts `./log`, `./log.js` and `./log.ts`. */
export const resolveImportPath: Resolve = (module, importer) =>
  `${joinPath(module, importer).replace(/\.[jt]s$/, "")}.ts`;

/** A relative path, seen from the importer's folder. */
export function joinPath(module: string, importer: string): string {
  const parts = importer.split("/").slice(0, -1);
  for (const part of module.split("/"))
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  return parts.join("/");
}

/** These files and all that they import, each after its imports; or the first problem. */
export function collectFiles(
  entries: readonly string[],
  files: Readonly<Record<string, string>>,
  resolve: Resolve = resolveImportPath,
): Map<string, Module> | FileProblem {
  return collectModules(entries, Object.keys(files), (path) => readModule(files[path]!), resolve);
}

/** Like `collectFiles`, for the files with these `paths`, some of which may have been read before. */
export function collectModules<Read extends Outline>(
  entries: readonly string[],
  paths: readonly string[],
  read: (path: string) => Read | CellProblem,
  resolve: Resolve,
): Map<string, Read> | FileProblem {
  const modules = new Map<string, Read>();
  function add(path: string, importers: readonly string[]): FileProblem | null {
    if (modules.has(path)) return null;
    const module = read(path);
    if ("message" in module) return { ...module, cell: path };
    for (const statement of module.cell.imports.filter(isRelative)) {
      if (isOfTypes(statement, module.source)) continue;
      const target = resolve(statement.module, path);
      const at = { cell: path, line: statement.line, column: statement.column };
      if (!paths.includes(target))
        return {
          ...at,
          message: `There is no file ${target} to import.`,
          hint: isOfLabAnswer(path)
            ? "Correct the path, or create the file."
            : "Correct the path. Files outside the lab, and its answers, cannot be imported.",
        };
      // Like TypeScript, drop an import that brings no values, so that two files of an answer can share types.
      if (isOfLabAnswer(path) && statement.names.length > 0 && filterValueImports(statement).length === 0)
        continue;
      if ([...importers, path].includes(target))
        return {
          ...at,
          message: `This file and "${statement.module}" import each other.`,
          hint: "Move the shared values into a third file. Types may be imported in both directions.",
        };
      const problem = add(target, [...importers, path]);
      if (problem !== null) return problem;
      const { exports } = modules.get(target)!;
      const missing = filterValueImports(statement).find(
        ({ imported }) => imported !== "*" && !exports.includes(imported),
      );
      if (missing !== undefined)
        return {
          ...at,
          message: `"${statement.module}" does not export \`${missing.imported}\`.`,
          hint: `It exports ${exports.join(", ") || "no values"}.`,
        };
    }
    modules.set(path, module);
    return null;
  }
  return entries.map((path) => add(path, [])).find((problem) => problem !== null) ?? modules;
}

const filterValueImports = ({ names }: Import) => names.filter(({ isTypeOnly }) => !isTypeOnly);

/** The start of the names through which the cells of files are linked. */
export const exportsPrefix = "exports$";

/** The only name that the cell of a file shares: an object with its exports. */
export const toExportsName = (path: string): string =>
  `${exportsPrefix}${path.replace(/\W/g, (sign) => `$${sign.charCodeAt(0)}$`)}`;

/** The cell of a file. Its relative imports become constants, which read the objects that the cells of other files share. */
export function createFileCell(path: string, { source, cell }: Outline, resolve: Resolve): CellText {
  const linked = cell.imports.filter(isRelative).reduceRight((text, statement) => {
    const from = toExportsName(resolve(statement.module, path));
    const definitions = filterValueImports(statement).map(
      ({ imported, local }) => `const ${local} = ${from}${imported === "*" ? "" : `.${imported}`};`,
    );
    return replaceRange(text, statement, definitions.join(""));
  }, source);
  return {
    id: path,
    source: `${linked} const ${toExportsName(path)} = _exports;`,
    privateNames: [
      ...cell.declares.map(({ name }) => name),
      ...cell.imports
        .filter(isRelative)
        .flatMap(filterValueImports)
        .map(({ local }) => local),
    ],
  };
}
