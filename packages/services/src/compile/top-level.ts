/** The names at the top of a cell, and the places at which it assigns to them. */
import { parse } from "acorn";
import { helperName } from "./marks.ts";
import { boundBy, child, childrenOf, declaredIn, isFunction, isWrite, nameOf, type Node } from "./tree.ts";

export type TopLevel = {
  readonly variables: readonly string[];
  /** The names of the function declarations. */
  readonly functions: readonly string[];
  /** The names of the variables that begin as an object literal or an instance. */
  readonly objects: readonly string[];
  /** The offsets of each assignment. One that contains another comes before it. */
  readonly assignments: readonly { readonly name: string; readonly start: number; readonly end: number }[];
};

/** `code` is the body of a function. Throws a `SyntaxError` if it does not parse. */
export function topLevelOf(code: string): TopLevel {
  const program = parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }) as unknown as Node;
  const statements = (type: string) => childrenOf(program).filter((statement) => statement.type === type);
  const namesOf = (declarations: Node[]) => declarations.flatMap((one) => boundBy(child(one, "id")));
  const assignments: TopLevel["assignments"][number][] = [];

  function visit(node: Node, visible: readonly string[]): void {
    const name = isWrite(node)
      ? boundBy(childrenOf(node)[0]!).find((one) => visible.includes(one))
      : undefined;
    if (name !== undefined) assignments.push({ name, start: node.start, end: node.end });
    const own = isFunction(node) ? declaredIn(node) : null;
    const inside = own === null ? visible : visible.filter((one) => !own.has(one));
    for (const one of childrenOf(node)) visit(one, inside);
  }

  const declarations = statements("VariableDeclaration").flatMap(childrenOf);
  const variables = namesOf(declarations);
  const objects = namesOf(declarations.filter(declaresObject));
  visit(program, variables);
  return { variables, functions: namesOf(statements("FunctionDeclaration")), objects, assignments };
}

function declaresObject(declaration: Node): boolean {
  const value = declaration["init"] as Node | null;
  if (value === null || nameOf(child(declaration, "id")) === null) return false;
  if (value.type !== "CallExpression") return ["ObjectExpression", "NewExpression"].includes(value.type);
  // The compiler wraps a literal that has async methods.
  return childrenOf(child(value, "callee")).map(nameOf).join(".") === `${helperName}.tagMethods`;
}
