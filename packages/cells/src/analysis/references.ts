import { findScope, createScope, type Meaning, type Scope } from "./names.ts";
import { findScopeNames } from "./scopes.ts";
import { getChildren, getName, getPosition, type Node, type Position } from "./syntax.ts";
import { visit } from "./uses.ts";

/** A use of a name that the cell does not declare. */
export type Reference = Position & { readonly name: string; readonly meaning: Meaning };

export type NamesUsed = {
  /** All uses of free names, in the order of the source. */
  readonly references: readonly Reference[];
  /** The references that are assigned to. */
  readonly assigns: readonly Reference[];
  /** The names of the cell's top level that it uses as values. An import that is missing here is used only in types. */
  readonly ownValues: ReadonlySet<string>;
  /** For each statement of the top level, the values that it uses from there or from outside the cell. */
  readonly valuesByStatement: readonly ReadonlySet<string>[];
};

/** Finds the free names of a program by TypeScript's scoping rules. */
export function findUsedNames(program: Node): NamesUsed {
  const found: { node: Node; meaning: Meaning; isAssigned: boolean }[] = [];
  const ownValues = new Set<string>();
  const valuesByStatement: Set<string>[] = [];
  const top = createScope(null, findScopeNames(program));

  const refer = (node: Node, meaning: Meaning, scope: Scope, isAssigned = false) => {
    const name = getName(node);
    const declaringScope = findScope(name, meaning, scope);
    if (declaringScope === null) found.push({ node, meaning, isAssigned });
    if (declaringScope === top && meaning === "value") ownValues.add(name);
    if ((declaringScope === top || declaringScope === null) && meaning === "value")
      valuesByStatement.at(-1)!.add(name);
  };
  for (const statement of getChildren(program, "body")) {
    valuesByStatement.push(new Set());
    visit(statement, top, refer);
  }

  found.sort((a, b) => a.node.start - b.node.start);
  const toReference = ({ node, meaning }: (typeof found)[number]): Reference => ({
    name: getName(node),
    meaning,
    ...getPosition(node),
  });
  return {
    references: found.map(toReference),
    assigns: found.filter((use) => use.isAssigned).map(toReference),
    ownValues,
    valuesByStatement,
  };
}
