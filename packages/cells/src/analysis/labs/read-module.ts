import { findBlockBindings } from "../bindings.ts";
import { parseCell, parseCode, type Cell } from "../parse-cell.ts";
import type { CellProblem } from "../rules.ts";
import { describeSyntaxError } from "../syntax-problem.ts";
import { getChild, getChildren, getName, parseProgram, getPosition, type Node } from "../syntax.ts";
import { memoize } from "./memoize.ts";

/** A TypeScript module in the form of a cell. */
export type Module = {
  /** The source without `export`, in the same lines and columns. A new last line defines `_exports`. */
  readonly source: string;
  readonly cell: Cell;
  /** The names of the exported values. */
  readonly exports: readonly string[];
};

/** Reads a module, or returns the reason why it cannot run as a cell. */
export function readModule(text: string): Module | CellProblem {
  return parseModuleCached(text);
}

const parseModuleCached = memoize(parseModule);

function parseModule(text: string): Module | CellProblem {
  let statements: readonly Node[];
  try {
    statements = getChildren(parseProgram(text), "body");
  } catch (error) {
    return describeSyntaxError(error, text, "file");
  }
  const bindings = findBlockBindings(statements.map((one) => getChild(one, "declaration") ?? one));
  const values = new Set(bindings.filter(({ kind }) => kind !== "type").map(({ name }) => name));
  const exported = new Map<string, string>();
  let source = text;
  for (const statement of statements.filter(({ type }) => type.startsWith("Export"))) {
    const isOfTypes = statement["exportKind"] === "type";
    if (getChild(statement, "source") !== null && !isOfTypes)
      return { ...getPosition(statement), ...reexport };
    const declaration = getChild(statement, "declaration");
    const isAnonymous =
      statement.type === "ExportDefaultDeclaration" && getChild(declaration!, "id") === null;
    const keywords = /^export(\s+default\b)?/.exec(text.slice(statement.start))![0];
    const end = declaration === null ? statement.end : statement.start + keywords.length;
    source = replaceRange(source, { start: statement.start, end }, isAnonymous ? ";let _default=" : ";");
    if (isAnonymous) exported.set("default", "_default");
    else if (!isOfTypes)
      for (const [name, local] of findExportedNames(statement))
        if (values.has(local)) exported.set(name, local);
  }
  const fields = [...exported].map(([name, local]) => `${JSON.stringify(name)}: ${local}`);
  source += `\n;const _exports = { ${fields.join(", ")} };`;
  // Only `parseCell` remembers its results.
  const parsed = parseCell(source).ok ? parseCell(source) : parseCode(source, "file");
  return parsed.ok ? { source, cell: parsed.cell, exports: [...exported.keys()] } : parsed.problem;
}

const reexport = {
  message: "A file of a lab cannot use `export ... from`.",
  hint: "Import the names first, and then export them.",
};

/** The exported and the local name of everything that a statement exports. */
function findExportedNames(statement: Node): (readonly [string, string])[] {
  const isDefault = statement.type === "ExportDefaultDeclaration";
  const declared = findBlockBindings(getChildren(statement, "declaration"));
  const listed = getChildren(statement, "specifiers").filter((one) => one["exportKind"] !== "type");
  return [
    ...declared.map(({ name }) => [isDefault ? "default" : name, name] as const),
    ...listed.map((one) => [getName(getChild(one, "exported")), getName(getChild(one, "local"))] as const),
  ];
}

/** Replaces a part of a source and keeps its lines. If the new text fits into the part's first line, all offsets stay too. */
export function replaceRange(
  source: string,
  { start, end }: { start: number; end: number },
  text: string,
): string {
  const blank = source.slice(start, end).replace(/[^\n\r]/g, " ");
  return (
    source.slice(0, start) + blank.replace(/^ */, (line) => text.padEnd(line.length)) + source.slice(end)
  );
}
