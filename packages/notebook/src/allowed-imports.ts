import type { Import } from "./imports.ts";
import { moduleName, publicName } from "./module-names.ts";
import type { CellProblem } from "./rules.ts";

/** The first import of an answer that is not allowed; null if there is none. `import type` brings no code, so it is always allowed. */
export function forbiddenImport(
  source: string,
  imports: readonly Import[],
  allowed: readonly string[],
): CellProblem | null {
  const names = allowed.map(moduleName);
  const found = imports.find((one) => !names.includes(moduleName(one.module)) && !isOfTypes(one, source));
  if (found === undefined) return null;
  const listed = allowed.map((name) => `"${publicName(name)}"`).join(", ");
  return {
    line: found.line,
    column: found.column,
    message: `This answer may not import "${found.module}".`,
    hint: `Write this part yourself. ${listed === "" ? "No imports are allowed here." : `You may import ${listed}.`}`,
  };
}

/** Whether a statement says that it imports only types. */
export const isOfTypes = ({ names, start, end }: Import, source: string): boolean =>
  names.every(({ isTypeOnly }) => isTypeOnly) && /^import[\s{]+type\b/.test(source.slice(start, end));
