import { ts } from "./compiler.ts";

/**
 * A source without the `export ... from` statements that are marked as internal. The editor and the
 * reference read sources, so TypeScript's `stripInternal` does not apply to them.
 */
export function stripInternalExports(source: string): string {
  if (!source.includes("@internal")) return source; // most files need no parsing
  const file = ts.createSourceFile("index.ts", source, ts.ScriptTarget.ESNext, true);
  const internal = file.statements.filter(
    (statement) =>
      ts.isExportDeclaration(statement) &&
      ts.getJSDocTags(statement).some(({ tagName }) => tagName.text === "internal"),
  );
  return internal.reduceRight((text, { pos, end }) => text.slice(0, pos) + text.slice(end), source);
}
