/** What the text of cells reveals about the value of an expression. No code runs. */
import {
  getFieldName,
  isFunction,
  getOperator,
  getParent,
  getDescendant,
  findReturnedValues,
  type Tree,
} from "../habits/tree.ts";
import { getChild, getChildren, getName, type Node } from "../syntax.ts";

/** A function or a record as a cell has written it. */
export type Written = { readonly node: Node; readonly scope: Scope };

/** Null if the text does not decide the value. */
export type Value = { readonly data: unknown } | Written | null;

export type Scope = {
  readonly tree: Tree;
  /** The values of the parameters of the calls under way. */
  readonly given: ReadonlyMap<Node, Value>;
  /** The only call of a function; null if it has other uses. */
  findOnlyCall(func: Node): Node | null;
  /** Counts a step. It returns false after too many, which ends a recursion. */
  mayGoOn(): boolean;
};

export const getData = (value: Value): unknown =>
  value !== null && "data" in value ? value.data : undefined;
export const asWritten = (value: Value): Written | null => (value !== null && "node" in value ? value : null);
export const toBoolean = (value: Value): boolean | null => value && ("node" in value || Boolean(value.data));

export function evaluate(node: Node | null, scope: Scope): Value {
  if (node === null || !scope.mayGoOn()) return null;
  if (isFunction(node) || node.type === "ObjectExpression") return { node, scope };
  const part = (name: string) => evaluate(getChild(node, name), scope);
  switch (node.type) {
    case "Literal":
      return { data: node["value"] };
    case "Identifier":
      return evaluateBinding(scope.tree.findDeclaration(node), scope);
    case "TSAsExpression":
    case "TSSatisfiesExpression":
    case "TSNonNullExpression":
      return part("expression");
    case "MemberExpression":
      return getField(part("object"), getFieldName(node) || getData(part("property")));
    case "BinaryExpression":
      return compare(part("left"), getOperator(node), part("right"));
    case "LogicalExpression":
    case "ConditionalExpression":
      return evaluate(selectBranch(node, scope), scope);
    case "CallExpression":
      return evaluateCall(node, scope);
    default:
      return null;
  }
}

/** The operand that gives `&&`, `||` or `?:` its value; null if that is not known. */
export function selectBranch(node: Node, scope: Scope): Node | null {
  const isTrue = toBoolean(evaluate(getChild(node, "test") ?? getChild(node, "left"), scope));
  if (isTrue === null || getOperator(node) === "??") return null;
  if (node.type === "ConditionalExpression") return getChild(node, isTrue ? "consequent" : "alternate");
  return getChild(node, isTrue === (getOperator(node) === "&&") ? "right" : "left");
}

function compare(left: Value, operator: string, right: Value): Value {
  const arePlain = [left, right].every((side) => /string|number|boolean/.test(typeof getData(side)));
  if (!arePlain || !["===", "!=="].includes(operator)) return null;
  return { data: (getData(left) === getData(right)) === (operator === "===") };
}

/** The value of a declared name, or of the pattern around it. */
function evaluateBinding(pattern: Node | null, scope: Scope): Value {
  const parent = getParent(pattern);
  if (pattern === null || parent === null) return null;
  if (scope.given.has(pattern)) return scope.given.get(pattern)!;
  if (parent.type === "Property") return getField(evaluateBinding(getParent(parent), scope), getKey(parent));
  if (parent.type === "VariableDeclarator")
    return getParent(parent)!["kind"] === "const" ? evaluate(getChild(parent, "init"), scope) : null;
  if (!isFunction(parent)) return null;
  if (getChild(parent, "id") === pattern) return { node: parent, scope };
  const call = scope.findOnlyCall(parent);
  return call && evaluate(getArguments(call)[getChildren(parent, "params").indexOf(pattern)] ?? null, scope);
}

/** The name of a record's entry; null for a spread or a computed name. */
export function getKey(entry: Node): string | null {
  const key = getChild(entry, "key");
  return key === null || entry["computed"] ? null : getName(key) || String(key["value"]);
}

/** The field of a written record that surely does not have it. */
export const absent: Value = { data: undefined };

export function getField(record: Value, name: unknown): Value {
  if (record === null || typeof name !== "string") return null;
  if ("data" in record) {
    const fields = Object(record.data) as Record<string, unknown>;
    return Object.hasOwn(fields, name) ? { data: fields[name] } : null;
  }
  for (const entry of getChildren(record.node, "properties").toReversed()) {
    if (getKey(entry) === name) return evaluate(getChild(entry, "value"), record.scope);
    if (getKey(entry) !== null) continue;
    const spread = getField(evaluate(getChild(entry, "argument"), record.scope), name);
    if (spread !== absent) return spread;
  }
  return absent;
}

/** After a spread, the places of arguments are not known. */
function getArguments(call: Node): readonly Node[] {
  const all = getChildren(call, "arguments");
  return all.some(({ type }) => type === "SpreadElement") ? [] : all;
}

/** A function with values for its parameters; null if the value is not a written function. */
export function bindArguments(func: Value, values: readonly Value[]): Written | null {
  const written = asWritten(func);
  if (written === null || !isFunction(written.node)) return null;
  const { node, scope } = written;
  const given = getChildren(node, "params").map(
    (pattern, place) => [pattern, values[place] ?? null] as const,
  );
  return { node, scope: { ...scope, given: new Map([...scope.given, ...given]) } };
}

/** The function that a call enters. */
export function resolveCallee(call: Node, scope: Scope): Written | null {
  const func = evaluate(getChild(call, "callee"), scope);
  if (func === null) return null;
  const values = getArguments(call).map((argument) => evaluate(argument, scope));
  return bindArguments(func, values);
}

/** These functions of the library return something that runs like their argument. */
const transparent = ["defineProtocol", "drafting"];

function evaluateCall(call: Node, scope: Scope): Value {
  if (transparent.includes(getName(getDescendant(call, "callee"))))
    return evaluate(getArguments(call)[0] ?? null, scope);
  const func = resolveCallee(call, scope);
  if (func === null) return null;
  const results = findReturnedValues(func.node);
  return results.length === 1 ? evaluate(results[0]!, func.scope) : null;
}
