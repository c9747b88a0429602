import { scopeOf, scopeWith, type Meaning, type Scope } from "./names.ts";
import { namesAddedBy } from "./scopes.ts";
import { children, nameOf, positionOf, type Node, type Position } from "./syntax.ts";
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
export function namesUsed(program: Node): NamesUsed {
  const found: { node: Node; meaning: Meaning; isAssigned: boolean }[] = [];
  const ownValues = new Set<string>();
  const valuesByStatement: Set<string>[] = [];
  const top = scopeWith(null, namesAddedBy(program));

  const refer = (node: Node, meaning: Meaning, scope: Scope, isAssigned = false) => {
    const name = nameOf(node);
    const home = scopeOf(name, meaning, scope);
    if (home === null) found.push({ node, meaning, isAssigned });
    if (home === top && meaning === "value") ownValues.add(name);
    if ((home === top || home === null) && meaning === "value") valuesByStatement.at(-1)!.add(name);
  };
  for (const statement of children(program, "body")) {
    valuesByStatement.push(new Set());
    visit(statement, top, refer);
  }

  found.sort((a, b) => a.node.start - b.node.start);
  const toReference = ({ node, meaning }: (typeof found)[number]): Reference => ({
    name: nameOf(node),
    meaning,
    ...positionOf(node),
  });
  return {
    references: found.map(toReference),
    assigns: found.filter((use) => use.isAssigned).map(toReference),
    ownValues,
    valuesByStatement,
  };
}
