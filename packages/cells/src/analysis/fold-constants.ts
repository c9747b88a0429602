/** Computes the arithmetic on constant numbers in a bundle, so that `5 * MINUTE` reads as one number. */
import { parse } from "acorn";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";

/** The initial values of the constants of a block, by name. Any other variable has null. */
type Scope = { readonly values: ReadonlyMap<string, Node | null>; readonly outer: Scope | null };

const operators: Readonly<Record<string, (a: number, b: number) => number>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "**": (a, b) => a ** b,
};

/** Every line keeps its number. A bundler turns a module's `const` into `var`, so any variable that is never assigned counts. */
export function foldConstants(script: string): string {
  const program = parse(script, { ecmaVersion: "latest", sourceType: "commonjs" }) as unknown as Node;
  const parts: string[] = [];
  let end = 0;
  function visit(node: Node, outer: Scope | null): void {
    const scope = enterScope(node, outer);
    const value = node.type === "BinaryExpression" ? evaluate(node, scope, []) : NaN;
    if (!Number.isFinite(value)) return listChildren(node).forEach((child) => visit(child, scope));
    if (node.start < end) return;
    const breaks = script.slice(node.start, node.end).replace(/[^\n]/g, "");
    parts.push(script.slice(end, node.start), String(value), breaks);
    end = node.end;
  }
  visit(program, null);
  return parts.join("") + script.slice(end);
}

const listChildren = (node: Node): Node[] =>
  Object.keys(node)
    .flatMap((property) => getChildren(node, property))
    .sort((a, b) => a.start - b.start);

function enterScope(node: Node, outer: Scope | null): Scope | null {
  const values = new Map<string, Node | null>();
  for (const parameter of getChildren(node, "params"))
    values.set(getName(getChild(parameter, "left") ?? parameter), null);
  for (const statement of [...getChildren(node, "body"), ...getChildren(node, "init")])
    for (const declarator of getChildren(statement, "declarations"))
      values.set(getName(getChild(declarator, "id")), getChild(declarator, "init"));
  if (values.size === 0) return outer;
  for (const name of listAssignedNames(node)) if (values.has(name)) values.set(name, null);
  return { values, outer };
}

function listAssignedNames(node: Node): string[] {
  const isAssignment = node.type === "AssignmentExpression" || node.type === "UpdateExpression";
  const own = isAssignment ? [getName(getChild(node, "left") ?? getChild(node, "argument"))] : [];
  return [...own, ...listChildren(node).flatMap(listAssignedNames)];
}

/** NaN if the value is no constant number. `pending` has the definitions that wait for this value. */
function evaluate(node: Node, scope: Scope | null, pending: readonly Node[]): number {
  if (node.type === "Literal") return typeof node["value"] === "number" ? node["value"] : NaN;
  if (node.type === "Identifier") {
    while (scope && !scope.values.has(getName(node))) scope = scope.outer;
    const value = scope?.values.get(getName(node));
    return value && !pending.includes(value) ? evaluate(value, scope, [...pending, value]) : NaN;
  }
  const operate = node.type === "BinaryExpression" ? operators[String(node["operator"])] : undefined;
  if (!operate) return NaN;
  const left = evaluate(getChild(node, "left")!, scope, pending);
  const right = evaluate(getChild(node, "right")!, scope, pending);
  return Number.isNaN(left) ? NaN : operate(left, right);
}
