import type { Import } from "./imports.ts";
import { moduleName, publicName } from "./module-names.ts";
import type { CellProblem } from "./rules.ts";

/**
 * The first import of an answer that is not allowed; null if there is none. `import type` brings no code, so it is always allowed.
 * @param allowed Whole modules, or some of their names in the form `"MODULE: one, two"`.
 */
export function forbiddenImport(
  source: string,
  imports: readonly Import[],
  allowed: readonly string[],
): CellProblem | null {
  const permits = allowed.map(readPermit);
  for (const statement of imports) {
    const what = isOfTypes(statement, source) ? null : forbiddenPart(statement, permits);
    if (what === null) continue;
    const listed = permits
      .map(({ module, names }) => `${names ? `{ ${names.join(", ")} } from ` : ""}"${publicName(module)}"`)
      .join(", ");
    return {
      line: statement.line,
      column: statement.column,
      message: `This answer may not import ${what}.`,
      hint: `Write this part yourself. ${listed === "" ? "No imports are allowed here." : `You may import ${listed}.`}`,
    };
  }
  return null;
}

type Permit = { readonly module: string; readonly names: readonly string[] | undefined };

function readPermit(text: string): Permit {
  const [module = "", names] = text.split(":");
  return { module: moduleName(module.trim()), names: names?.split(",").map((name) => name.trim()) };
}

function forbiddenPart({ module, names }: Import, permits: readonly Permit[]): string | null {
  const ofModule = permits.filter((permit) => permit.module === moduleName(module));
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
