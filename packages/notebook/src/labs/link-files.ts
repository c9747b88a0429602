import { isOfTypes } from "../allowed-imports.ts";
import type { Import } from "../imports.ts";
import type { CellText } from "../private-names.ts";
import type { CellProblem } from "../rules.ts";
import { readModule, replaced, type Module } from "./read-module.ts";

/** `cell` is the path of the file. */
export type FileProblem = CellProblem & { readonly cell: string };

const isRelative = ({ module }: Import) => /^\.\.?\//.test(module);

/** The path that a relative import means. Like TypeScript, it accepts `./log`, `./log.js` and `./log.ts`. */
export function pathOf(module: string, importer: string): string {
  const parts = importer.split("/").slice(0, -1);
  for (const part of module.split("/"))
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== ".") parts.push(part);
  return `${parts.join("/").replace(/\.[jt]s$/, "")}.ts`;
}

/** These files and all that they import, each after its imports; or the first problem. */
export function filesNeededBy(
  entries: readonly string[],
  files: Readonly<Record<string, string>>,
): Map<string, Module> | FileProblem {
  const modules = new Map<string, Module>();
  function add(path: string, importers: readonly string[]): FileProblem | null {
    if (modules.has(path)) return null;
    const module = readModule(files[path]!);
    if ("message" in module) return { ...module, cell: path };
    for (const statement of module.cell.imports.filter(isRelative)) {
      if (isOfTypes(statement, module.source)) continue;
      const target = pathOf(statement.module, path);
      const at = { cell: path, line: statement.line, column: statement.column };
      if (!Object.hasOwn(files, target))
        return {
          ...at,
          message: `There is no file ${target} to import.`,
          hint: "Correct the path. Files outside the lab, and its answers, cannot be imported.",
        };
      if ([...importers, path].includes(target))
        return {
          ...at,
          message: `This file and ${target} import each other.`,
          hint: "Move the shared code into a third file.",
        };
      const problem = add(target, [...importers, path]);
      if (problem !== null) return problem;
      const { exports } = modules.get(target)!;
      const missing = valuesIn(statement).find(
        ({ imported }) => imported !== "*" && !exports.includes(imported),
      );
      if (missing !== undefined)
        return {
          ...at,
          message: `${target} does not export \`${missing.imported}\`.`,
          hint: `It exports ${exports.join(", ") || "no values"}.`,
        };
    }
    modules.set(path, module);
    return null;
  }
  return entries.map((path) => add(path, [])).find((problem) => problem !== null) ?? modules;
}

const valuesIn = ({ names }: Import) => names.filter(({ isTypeOnly }) => !isTypeOnly);

/** The only name that the cell of a file shares: an object with its exports. */
export const exportsName = (path: string): string =>
  `exports$${path.replace(/\W/g, (sign) => `$${sign.charCodeAt(0)}$`)}`;

/** The cell of a file. Its relative imports become constants, which read the objects that the cells of other files share. */
export function cellOf(path: string, { source, cell }: Module): CellText {
  const linked = cell.imports.filter(isRelative).reduceRight((text, statement) => {
    const from = exportsName(pathOf(statement.module, path));
    const definitions = valuesIn(statement).map(
      ({ imported, local }) => `const ${local} = ${from}${imported === "*" ? "" : `.${imported}`};`,
    );
    return replaced(text, statement, definitions.join(""));
  }, source);
  return {
    id: path,
    source: `${linked} const ${exportsName(path)} = _exports;`,
    privateNames: [
      ...cell.declares.map(({ name }) => name),
      ...cell.imports
        .filter(isRelative)
        .flatMap(valuesIn)
        .map(({ local }) => local),
    ],
  };
}
