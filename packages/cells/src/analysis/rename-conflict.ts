/** Finds out whether a rename has changed what the code means. */
import type { Use } from "./definitions.ts";
import { findScope, createScope, type Scope } from "./names.ts";
import { createNotebook } from "./notebook.ts";
import type { CellText } from "./private-names.ts";
import { findScopeNames } from "./scopes.ts";
import { getChild, getChildren, getName, parseProgram, type Node } from "./syntax.ts";
import { visit } from "./uses.ts";

/** What a rename must leave as it is, and the line that it concerns. */
type Fact = { readonly text: string; readonly line: number };

/**
 * The first place at which a name refers to another declaration than before, or at which two declarations have become one. Null if
 * there is none. Both lists have the same cells in the same order. A cell that already had a syntax error is skipped.
 */
export function findRenameConflict(
  before: readonly CellText[],
  after: readonly CellText[],
): { readonly cell: string; readonly line: number } | null {
  const earlier = describeCells(before);
  const later = describeCells(after);
  const changed = after.filter((_, place) => earlier[place] !== null && later[place] === null);
  if (changed[0] !== undefined) return { cell: changed[0].id, line: findErrorLine(changed[0].source) };
  for (const [place, { id }] of after.entries()) {
    const conflict = earlier[place]?.find(({ text }, index) => text !== later[place]?.[index]?.text);
    if (conflict !== undefined) return { cell: id, line: conflict.line };
  }
  return null;
}

function describeCells(cells: readonly CellText[]): (Fact[] | null)[] {
  const { findDefiners } = createNotebook(cells);
  return cells.map(({ id, source }) => {
    const program = tryParse(source);
    return program instanceof Error
      ? null
      : [...describeUses(program, (use) => findDefiners(id, use)), ...describeMembers(program)];
  });
}

function tryParse(source: string): Node | Error {
  try {
    return parseProgram(source);
  } catch (error) {
    return error as Error;
  }
}

const findErrorLine = (source: string) => (tryParse(source) as { loc?: { line?: number } }).loc?.line ?? 1;

/** For each use of a name, the scope or the other cell that declares it. A scope with fewer names has merged two of them. */
function describeUses(program: Node, findDefiners: (use: Use) => readonly string[]): Fact[] {
  const facts: Fact[] = [];
  visit(program, createScope(null, findScopeNames(program)), (node, meaning, scope) => {
    const declaringScope = findScope(getName(node), meaning, scope);
    const text =
      declaringScope === null
        ? `cell ${findDefiners({ name: getName(node), meaning }).join()}`
        : `scope ${countOuterScopes(declaringScope)} with ${declaringScope.kinds.size} names`;
    facts.push({ text, line: node.loc.start.line });
  });
  return facts;
}

const countOuterScopes = ({ outer }: Scope): number => (outer === null ? 0 : 1 + countOuterScopes(outer));

/** The property that lists the members of each type of node. */
const membersUnder: Readonly<Record<string, string>> = {
  ObjectExpression: "properties",
  ClassBody: "body",
  TSInterfaceBody: "body",
  TSTypeLiteral: "members",
};

/** For each object, class and type, the number of different names among its members. */
function describeMembers(node: Node): Fact[] {
  const inner = Object.keys(node).flatMap((property) => getChildren(node, property).flatMap(describeMembers));
  const property = membersUnder[node.type];
  if (property === undefined) return inner;
  const keys = getChildren(node, property)
    .filter((member) => member["computed"] !== true)
    .map((member) => getChild(member, "key"));
  const names = new Set(keys.map((key) => getName(key) || key?.["value"]));
  return [{ text: `${names.size} members`, line: node.loc.start.line }, ...inner];
}
