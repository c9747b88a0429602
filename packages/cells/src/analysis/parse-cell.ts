import { findDeclarations, type Declaration } from "./declarations.ts";
import { findImports, type Import } from "./imports.ts";
import { findUsedNames, type Reference } from "./references.ts";
import { findUnsupportedSyntax, type CellProblem, type Unit } from "./rules.ts";
import { getChildren, parseProgram, type Node } from "./syntax.ts";
import { analyzeStatements, type Statement } from "./statements.ts";
import { isPure } from "./purity.ts";
import { describeSyntaxError } from "./syntax-problem.ts";

/** What a cell defines, uses and returns, according to its source. */
export type Cell = {
  readonly declares: readonly Declaration[];
  /** Uses of names that the cell does not declare: names of other cells, and globals. */
  readonly references: readonly Reference[];
  /** The references that are assigned to. */
  readonly assigns: readonly Reference[];
  readonly imports: readonly Import[];
  readonly statements: readonly Statement[];
  /** The offsets of the expression at the end of the cell, without its semicolon; null if the cell ends differently. */
  readonly lastExpression: { readonly start: number; readonly end: number } | null;
  /** Whether the cell is without lasting side effects (PURE-1 in `SPEC.md`). */
  readonly isPure: boolean;
};

export type ParsedCell =
  | { readonly ok: true; readonly cell: Cell }
  | { readonly ok: false; readonly problem: CellProblem };

/** Recent results, because several callers parse the same cells again whenever one of them changes. */
const remembered = new Map<string, ParsedCell>();
/** More than the cells of the longest notebook, which would otherwise all be parsed again. */
const mostRemembered = 500;

/** Parses a cell written in TypeScript. Never throws: a syntax error is returned with its position. */
export function parseCell(source: string): ParsedCell {
  return remembered.get(source) ?? rememberParsed(source, parseCode(source, "cell"));
}

/** Keeps a result of `parseCell`, which may come from another realm. */
export function rememberParsed(source: string, parsed: ParsedCell): ParsedCell {
  if (remembered.size >= mostRemembered) remembered.clear();
  remembered.set(source, parsed);
  return parsed;
}

export function parseCode(source: string, unit: Unit): ParsedCell {
  try {
    const program = parseProgram(source);
    const problem = findUnsupportedSyntax(program, unit);
    if (problem) return { ok: false, problem };
    const { references, assigns, ownValues, valuesByStatement } = findUsedNames(program);
    const imports = findImports(program, ownValues);
    const statements = analyzeStatements(program, source, valuesByStatement);
    const lastExpression = findLastExpression(program, source);
    return {
      ok: true,
      cell: {
        declares: findDeclarations(program),
        references,
        assigns,
        imports,
        statements,
        lastExpression,
        isPure: statements.every(({ mayChange }) => !mayChange) || isPure(program),
      },
    };
  } catch (error) {
    return { ok: false, problem: describeSyntaxError(error, source, unit) };
  }
}

function findLastExpression(program: Node, source: string): Cell["lastExpression"] {
  const last = getChildren(program, "body").findLast((statement) => statement.type !== "EmptyStatement");
  if (last?.type !== "ExpressionStatement") return null;
  const hasSemicolon = source[last.end - 1] === ";";
  return { start: last.start, end: hasSemicolon ? last.end - 1 : last.end };
}
