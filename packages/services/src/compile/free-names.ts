/** Finds the names that strict code uses but does not declare, so that the loader can look them up in a node's global object. */
import type { Slices } from "./edits.ts";
import { helperName } from "./marks.ts";
import { positionsIn } from "./positions.ts";
import { boundBy, child, childrenOf, hoistedIn, isFunction, nameOf, type Node } from "./tree.ts";

/** A name or one of its members, such as ["process", "exit"]. A "use" throws if the value is undefined. */
export type Access = { readonly path: readonly string[]; readonly kind: "typeof" | "write" | "read" | "use" };

/** One occurrence of a name. The first access is that of the name itself. */
export type FreeName = { readonly name: string; readonly line: number; readonly accesses: readonly Access[] };

export type Rewriting = {
  /** The names that stay as they are. */
  readonly declared: readonly string[];
  /** A member expression that replaces the name; null keeps it. */
  readonly replace: (name: FreeName) => string | null;
};

/** For the option `rewrite` of `compile`. The result has the same lines. */
export function rewriteFreeNames(code: string, program: Node, { declared, replace }: Rewriting): Slices {
  /** The new text for each character, so that all offsets stay valid. */
  const pieces = code.split("");
  const scopes = [new Set([...declared, "arguments", "undefined", "NaN", "Infinity"])];
  const positionOf = positionsIn(code);
  const ancestors: Node[] = [];

  function visit(node: Node): void {
    if (node.type === "Identifier") return visitName(node);
    if (node.type === "ParenthesizedExpression") return visit(child(node, "expression"));
    const parent = ancestors.at(-1);
    const names = declaredBy(node, parent);
    if (names.length > 0) scopes.push(new Set(names));
    ancestors.push(node);
    for (const one of childrenOf(node)) visit(one);
    ancestors.pop();
    if (names.length > 0) scopes.pop();
  }

  function visitName(node: Node): void {
    const name = nameOf(node)!;
    if (scopes.some((names) => names.has(name))) return;
    const parent = ancestors.at(-1)!;
    if (isLabel(node, parent)) return;
    const text = replace({
      name,
      line: positionOf(node.start).line,
      accesses: accessesOf(node, ancestors, [name]),
    });
    if (text === null) return;
    const isShorthand = ancestors.slice(-2).some((one) => one["shorthand"] && one.start === node.start);
    // The object of the member expression must not become the `this` of a call.
    const isCalled = parent.type === "CallExpression" && isAt(parent["callee"], node);
    const value = isCalled ? `${helperName}.same(${text})` : text;
    pieces.fill("", node.start, node.end);
    pieces[node.start] = isShorthand ? `${name}:${value}` : value;
  }

  visit(program);
  return { slice: (start, end) => pieces.slice(start, end).join("") };
}

/** Whether a field of its parent holds this node, perhaps in parentheses. */
function isAt(field: unknown, node: Node): boolean {
  const held = field as Node | null | undefined;
  return held?.type === "ParenthesizedExpression" ? isAt(held["expression"], node) : held === node;
}

/** Whether a node names a property or a statement, rather than a variable. */
const isLabel = (node: Node, parent: Node): boolean =>
  parent["computed"] !== true &&
  (parent["property"] === node ||
    parent["key"] === node ||
    parent["label"] === node ||
    parent["meta"] === node);

/** The variables whose scope is this node. */
function declaredBy(node: Node, parent: Node | undefined): string[] {
  if (isFunction(node)) return [child(node, "id"), ...(node["params"] as Node[])].flatMap(boundBy);
  switch (node.type) {
    case "ClassExpression":
      return boundBy(child(node, "id"));
    case "CatchClause":
      return boundBy(child(node, "param"));
    case "SwitchCase":
      return (parent!["cases"] as Node[]).flatMap(declarationsIn);
    case "ForStatement":
    case "ForInStatement":
    case "ForOfStatement":
      return declarationsIn(node);
    case "BlockStatement":
      return [...declarationsIn(node), ...(isFunction(parent!) ? hoistedIn(node) : [])];
    case "Program":
    case "StaticBlock":
      return [...declarationsIn(node), ...hoistedIn(node)];
    default:
      return [];
  }
}

const declarationsIn = (node: Node): string[] =>
  childrenOf(node)
    .filter(({ type }) => type.endsWith("Declaration"))
    .flatMap((one) => (one["declarations"] as Node[] | undefined) ?? [one])
    .flatMap((one) => boundBy(child(one, "id")));

/** Follows `process.stdout.write` and `const { pid } = process` outward from the name. */
function accessesOf(node: Node, ancestors: readonly Node[], path: readonly string[]): Access[] {
  const parent = ancestors.at(-1)!;
  const accesses: Access[] = [{ path, kind: kindOf(node, parent) }];
  const member = isAt(parent["object"], node) ? keyOf(parent) : null;
  if (member !== null) accesses.push(...accessesOf(parent, ancestors.slice(0, -1), [...path, member]));
  if (parent.type === "VariableDeclarator")
    for (const key of ((child(parent, "id")["properties"] ?? []) as Node[]).map(keyOf))
      if (key !== null) accesses.push({ path: [...path, key], kind: "read" });
  return accesses;
}

function keyOf(node: Node): string | null {
  const key = (node["property"] ?? node["key"]) as Node | undefined;
  if (key?.type === "Literal") return String(key["value"]);
  return key === undefined || node["computed"] === true ? null : nameOf(key);
}

function kindOf(node: Node, parent: Node): Access["kind"] {
  if (parent["operator"] === "typeof") return "typeof";
  if (parent.type === "AssignmentExpression" && isAt(parent["left"], node)) return "write";
  const used = parent["callee"] ?? parent["object"] ?? parent["superClass"];
  return isAt(used, node) && parent["optional"] !== true ? "use" : "read";
}
