/** Facts about the tables of routes in a scene's source. */
import type ts from "typescript";
import { loadCompiler } from "../types/load-compiler.ts";
import { descendantsOf, keyOf, syntaxOf, valuesOf } from "./syntax.ts";

/** Each object that has the name of a variable or a property. */
function tablesIn(source: string) {
  const { isObjectLiteralExpression, isPropertyAssignment, isVariableDeclaration } = loadCompiler();
  return syntaxOf(source)
    .filter(isObjectLiteralExpression)
    .flatMap((table) => {
      const { parent } = table;
      return isVariableDeclaration(parent) || isPropertyAssignment(parent)
        ? { name: keyOf(parent), table }
        : [];
    });
}

/** The names of the tables with a route for a request such as "POST /orders lamp". */
export function tablesFor(source: string, request: string): string[] {
  const given = request.split(/[ ?]/, 2).join(" ").split("/");
  function fits(route: ts.ObjectLiteralElementLike): boolean {
    const parts = keyOf(route).split("/");
    return (
      parts.length === given.length &&
      parts.every((part, place) => part.startsWith(":") || part === given[place])
    );
  }
  return tablesIn(source)
    .filter(({ table }) => table.properties.some(fits))
    .map(({ name }) => name);
}

/** The first field that a route uses on this line, as in `state.seen.push(id)`, although the `state` of its table lacks it. */
export function missingField(source: string, line: number): { table: string; field: string } | undefined {
  const { isObjectLiteralExpression, isPropertyAccessExpression, isSpreadAssignment } = loadCompiler();
  const isOnLine = (node: ts.Node) =>
    node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1 === line;
  return tablesIn(source).flatMap(({ name, table }) => {
    const [state] = valuesOf("state", table.properties);
    if (!state || !isObjectLiteralExpression(state) || state.properties.some(isSpreadAssignment)) return [];
    const known = state.properties.map(keyOf);
    return descendantsOf(table)
      .filter(isPropertyAccessExpression)
      .filter(
        (use) => use.expression.getText() === "state" && isOnLine(use) && !known.includes(use.name.text),
      )
      .map((use) => ({ table: name, field: use.name.text }));
  })[0];
}
