/** Questions about a syntax tree. */
export type Node = { readonly type: string; readonly start: number; readonly end: number } & Record<
  string,
  unknown
>;

const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === "string";

export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (const key in node) {
    const value = node[key];
    if (typeof value !== "object") continue;
    if (isNode(value)) children.push(value);
    else if (Array.isArray(value)) for (const one of value) if (isNode(one)) children.push(one);
  }
  const isSorted = children.every((one, place) => place === 0 || children[place - 1]!.start <= one.start);
  return isSorted ? children : children.sort((a, b) => a.start - b.start);
}

export const child = (node: Node, key: string): Node => node[key] as Node;

export const nameOf = (node: Node): string | null =>
  node.type === "Identifier" ? (node["name"] as string) : null;

export const isFunction = ({ type }: Node): boolean => type.includes("Function");

export const isAsync = (node: Node): boolean => node["async"] === true;

export const isMethod = (node: Node): boolean => node["method"] === true || node.type === "MethodDefinition";

export const isAsyncMethod = (node: Node): boolean => isMethod(node) && isAsync(child(node, "value"));

/** Whether a function has such a node of its own, or in an arrow function, which shares its `this`. */
export const uses = (node: Node, matches: (node: Node) => boolean): boolean =>
  childrenOf(node).some(
    (one) =>
      matches(one) || ((!isFunction(one) || one.type === "ArrowFunctionExpression") && uses(one, matches)),
  );

/** The variables in a pattern. */
export function boundBy(node: Node | null): string[] {
  switch (node?.type) {
    case "Identifier":
      return [nameOf(node)!];
    case "ArrayPattern":
    case "ObjectPattern":
    case "RestElement":
    case "ParenthesizedExpression":
      return childrenOf(node).flatMap(boundBy);
    case "Property":
      return boundBy(child(node, "value"));
    case "AssignmentPattern":
      return boundBy(child(node, "left"));
    default:
      return [];
  }
}

/** The variables that a piece of a function declares with `var`. */
export function hoistedIn(node: Node): string[] {
  if (node["kind"] === "var") return childrenOf(node).flatMap((one) => boundBy(child(one, "id")));
  return isFunction(node) || node.type.endsWith("Expression") ? [] : childrenOf(node).flatMap(hoistedIn);
}

/** An expression, and the name that the node gives it if it is an anonymous function. */
export function namedBy(node: Node): readonly [value: Node, name: string] | null {
  if (!/^(?:VariableDeclarator|Assignment|Property)/.test(node.type) || node["computed"] === true)
    return null;
  const [target, value] = childrenOf(node);
  const name = (target!["name"] ?? target!["value"]) as string | number | undefined;
  return value === undefined || name === undefined ? null : [value, String(name)];
}

/** The parameters and variables of a function, in all its blocks. */
export function declaredIn(owner: Node): Set<string> {
  const names = new Set(((owner["params"] ?? []) as Node[]).flatMap(boundBy));
  const visit = (node: Node): void => {
    const declares = /Declarat(?:or|ion)$/.test(node.type)
      ? "id"
      : node.type === "CatchClause"
        ? "param"
        : null;
    if (declares !== null) for (const name of boundBy(child(node, declares))) names.add(name);
    if (!isFunction(node)) childrenOf(node).forEach(visit);
  };
  visit(owner.type === "Program" ? owner : child(owner, "body"));
  return names;
}

export const isWrite = (node: Node): boolean =>
  node.type === "AssignmentExpression" || node.type === "UpdateExpression" || node["operator"] === "delete";
