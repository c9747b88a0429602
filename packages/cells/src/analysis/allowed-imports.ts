import type { Import, ImportedName } from "./imports.ts";
import { findSourceModule, sourceModules, rootModule, rootValues } from "./root-module.ts";
import type { CellProblem } from "./rules.ts";
import { adviseRenaming, isFormerName } from "./former-names.ts";

/**
 * The first import of an answer that is not allowed; null if there is none. `import type` brings no code, so it is always allowed.
 * A name of the root is allowed exactly if it is allowed from its source module.
 * @param allowed Whole modules, or some of their names in the form `"MODULE: one, two"`.
 */
export function findForbiddenImport(
  source: string,
  imports: readonly Import[],
  allowed: readonly string[],
): CellProblem | null {
  const permits = allowed.map(readPermit);
  const atHomes = permits.flatMap(expandRootPermit);
  for (const statement of imports) {
    if (isOfTypes(statement, source)) continue;
    const what =
      statement.module === rootModule
        ? findForbiddenRootName(statement, source, atHomes)
        : findForbiddenPart(statement, atHomes);
    if (what === null) continue;
    const listed = permits
      .map(({ module, names }) => `${names ? `{ ${names.join(", ")} } from ` : ""}"${module}"`)
      .join(", ");
    const permitted = listed === "" ? "No imports are allowed here." : `You may import ${listed}.`;
    return {
      line: statement.line,
      column: statement.column,
      message: `This answer may not import ${what}.`,
      hint: isFormerName(statement.module)
        ? adviseRenaming(statement.module)
        : `Write this part yourself. ${permitted}`,
    };
  }
  return null;
}

type Permit = { readonly module: string; readonly names: readonly string[] | undefined };

function readPermit(text: string): Permit {
  const [module = "", names] = text.split(":");
  return { module: module.trim(), names: names?.split(",").map((name) => name.trim()) };
}

/** A permit for names of the root becomes permits for the same names at their source modules. */
function expandRootPermit(permit: Permit): Permit[] {
  if (permit.module !== rootModule) return [permit];
  return sourceModules
    .map((module) => ({
      module,
      names: (permit.names ?? rootValues).filter((name) => findSourceModule(name) === module),
    }))
    .filter(({ names }) => names.length > 0);
}

/** `import * as all` needs permits for all values. A name that the root lacks is left to the runtime, which reports it. */
function findForbiddenRootName(
  { names, start, end }: Import,
  source: string,
  permits: readonly Permit[],
): string | null {
  const declaredTypes = new Set(
    [...source.slice(start, end).matchAll(/\btype\s+(\w+)/g)].map(([, name]) => name),
  );
  const isForbidden = (name: ImportedName): boolean => {
    if (name.imported === "*") return rootValues.some((imported) => isForbidden({ ...name, imported }));
    const module = findSourceModule(name.imported);
    if (module === undefined || (name.isTypeOnly && declaredTypes.has(name.imported))) return false;
    return findForbiddenPart({ module, names: [name] }, permits) !== null;
  };
  const found = names.find(isForbidden);
  return found ? `\`${found.imported}\` from "${rootModule}"` : null;
}

function findForbiddenPart(
  { module, names }: Pick<Import, "module" | "names">,
  permits: readonly Permit[],
): string | null {
  const ofModule = permits.filter((permit) => permit.module === module);
  if (ofModule.length === 0) return `"${module}"`;
  const found = names.find(
    ({ imported, isTypeOnly }) =>
      !isTypeOnly && !ofModule.some((permit) => permit.names?.includes(imported) ?? true),
  );
  return found ? `\`${found.imported}\` from "${module}"` : null;
}

/** Whether a statement says that it imports only types. */
export const isOfTypes = ({ names, start, end }: Import, source: string): boolean =>
  names.every(({ isTypeOnly }) => isTypeOnly) && /^import[\s{]+type\b/.test(source.slice(start, end));
