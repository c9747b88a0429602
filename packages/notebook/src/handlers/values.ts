/** What the text of cells reveals about the value of an expression. No code runs. */
import { fieldOf, isFunction, operatorOf, parentOf, partOf, resultsOf, type Tree } from "../habits/tree.ts";
import { child, children, nameOf, type Node } from "../syntax.ts";

/** A function or a record as a cell has written it. */
export type Written = { readonly node: Node; readonly scope: Scope };

/** Null if the text does not decide the value. */
export type Value = { readonly data: unknown } | Written | null;

export type Scope = {
  readonly tree: Tree;
  /** The values of the parameters of the calls under way. */
  readonly given: ReadonlyMap<Node, Value>;
  /** The only call of a function; null if it has other uses. */
  onlyCallOf(func: Node): Node | null;
  /** Counts a step. It returns false after too many, which ends a recursion. */
  mayGoOn(): boolean;
};

export const dataOf = (value: Value): unknown => (value !== null && "data" in value ? value.data : undefined);
export const writtenOf = (value: Value): Written | null => (value !== null && "node" in value ? value : null);
export const truthOf = (value: Value): boolean | null => value && ("node" in value || Boolean(value.data));

export function evaluate(node: Node | null, scope: Scope): Value {
  if (node === null || !scope.mayGoOn()) return null;
  if (isFunction(node) || node.type === "ObjectExpression") return { node, scope };
  const part = (name: string) => evaluate(child(node, name), scope);
  switch (node.type) {
    case "Literal":
      return { data: node["value"] };
    case "Identifier":
      return boundTo(scope.tree.declarationOf(node), scope);
    case "TSAsExpression":
    case "TSSatisfiesExpression":
    case "TSNonNullExpression":
      return part("expression");
    case "MemberExpression":
      return fieldIn(part("object"), fieldOf(node) || dataOf(part("property")));
    case "BinaryExpression":
      return compare(part("left"), operatorOf(node), part("right"));
    case "LogicalExpression":
    case "ConditionalExpression":
      return evaluate(branchOf(node, scope), scope);
    case "CallExpression":
      return resultOf(node, scope);
    default:
      return null;
  }
}

/** The operand that gives `&&`, `||` or `?:` its value; null if that is not known. */
export function branchOf(node: Node, scope: Scope): Node | null {
  const isTrue = truthOf(evaluate(child(node, "test") ?? child(node, "left"), scope));
  if (isTrue === null || operatorOf(node) === "??") return null;
  if (node.type === "ConditionalExpression") return child(node, isTrue ? "consequent" : "alternate");
  return child(node, isTrue === (operatorOf(node) === "&&") ? "right" : "left");
}

function compare(left: Value, operator: string, right: Value): Value {
  const arePlain = [left, right].every((side) => /string|number|boolean/.test(typeof dataOf(side)));
  if (!arePlain || !["===", "!=="].includes(operator)) return null;
  return { data: (dataOf(left) === dataOf(right)) === (operator === "===") };
}

/** The value of a declared name, or of the pattern around it. */
function boundTo(pattern: Node | null, scope: Scope): Value {
  const parent = parentOf(pattern);
  if (pattern === null || parent === null) return null;
  if (scope.given.has(pattern)) return scope.given.get(pattern)!;
  if (parent.type === "Property") return fieldIn(boundTo(parentOf(parent), scope), keyOf(parent));
  if (parent.type === "VariableDeclarator")
    return parentOf(parent)!["kind"] === "const" ? evaluate(child(parent, "init"), scope) : null;
  if (!isFunction(parent)) return null;
  if (child(parent, "id") === pattern) return { node: parent, scope };
  const call = scope.onlyCallOf(parent);
  return call && evaluate(argumentsOf(call)[children(parent, "params").indexOf(pattern)] ?? null, scope);
}

/** The name of a record's entry; null for a spread or a computed name. */
export function keyOf(entry: Node): string | null {
  const key = child(entry, "key");
  return key === null || entry["computed"] ? null : nameOf(key) || String(key["value"]);
}

/** The field of a written record that surely does not have it. */
export const absent: Value = { data: undefined };

export function fieldIn(record: Value, name: unknown): Value {
  if (record === null || typeof name !== "string") return null;
  if ("data" in record) {
    const fields = Object(record.data) as Record<string, unknown>;
    return Object.hasOwn(fields, name) ? { data: fields[name] } : null;
  }
  for (const entry of children(record.node, "properties").toReversed()) {
    if (keyOf(entry) === name) return evaluate(child(entry, "value"), record.scope);
    if (keyOf(entry) !== null) continue;
    const spread = fieldIn(evaluate(child(entry, "argument"), record.scope), name);
    if (spread !== absent) return spread;
  }
  return absent;
}

/** After a spread, the places of arguments are not known. */
function argumentsOf(call: Node): readonly Node[] {
  const all = children(call, "arguments");
  return all.some(({ type }) => type === "SpreadElement") ? [] : all;
}

/** A function with values for its parameters; null if the value is not a written function. */
export function called(func: Value, values: readonly Value[]): Written | null {
  const written = writtenOf(func);
  if (written === null || !isFunction(written.node)) return null;
  const { node, scope } = written;
  const given = children(node, "params").map((pattern, place) => [pattern, values[place] ?? null] as const);
  return { node, scope: { ...scope, given: new Map([...scope.given, ...given]) } };
}

/** The function that a call enters. */
export function enteredBy(call: Node, scope: Scope): Written | null {
  const func = evaluate(child(call, "callee"), scope);
  if (func === null) return null;
  const values = argumentsOf(call).map((argument) => evaluate(argument, scope));
  return called(func, values);
}

/** These functions of the library return something that runs like their argument. */
const transparent = ["defineProtocol", "drafting"];

function resultOf(call: Node, scope: Scope): Value {
  if (transparent.includes(nameOf(partOf(call, "callee"))))
    return evaluate(argumentsOf(call)[0] ?? null, scope);
  const func = enteredBy(call, scope);
  if (func === null) return null;
  const results = resultsOf(func.node);
  return results.length === 1 ? evaluate(results[0]!, func.scope) : null;
}
