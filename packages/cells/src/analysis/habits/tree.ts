/** A syntax tree in which rules can look upward and find declarations. */
import { findScopeNames, findBodyNames } from "../scopes.ts";
import { getChild, getChildren, getName, type Node, parseProgram } from "../syntax.ts";
import { usesServices } from "../web-names.ts";

export type Tree = {
  /** The root of each source, its own first. A source with a syntax error has none. */
  readonly programs: readonly (Node | undefined)[];
  /** The nodes of the examined source. */
  readonly nodes: readonly Node[];
  /** Whether one of the sources imports the services, so that the code has timers and can wait. */
  readonly hasServices: boolean;
  /** The identifier that declares the name of this one, in any of the sources; null if none does. With `name`, what that name means at any node. */
  findDeclaration(identifier: Node, name?: string): Node | null;
  /** All identifiers with this name, in any of the sources. */
  named(name: string): readonly Node[];
};

type Hint = { readonly message: string; readonly isCertain: boolean };
export type Rule = (node: Node, tree: Tree) => Hint | null | false;
export const createCertainHint = (message: string): Hint => ({ message, isCertain: true });
export const createLikelyHint = (message: string): Hint => ({ message, isCertain: false });

const parents = new WeakMap<Node, Node>();
export const getParent = (node: Node | null): Node | null => (node && parents.get(node)) ?? null;

/** Null if the source has a syntax error. */
export function parseTree(source: string, others: readonly string[] = []): Tree | null {
  const [own, ...rest] = [source, ...others].map(parseNodes);
  if (!own?.length) return null;
  const identifiers = new Map<string, Node[]>();
  for (const node of [own, ...rest].flat())
    if (node.type === "Identifier") {
      if (!identifiers.has(getName(node))) identifiers.set(getName(node), []);
      identifiers.get(getName(node))!.push(node);
    }
  const programs = rest.flatMap(([program]) => program ?? []);
  return {
    nodes: own,
    programs: [own, ...rest].map(([program]) => program),
    hasServices: usesServices([source, ...others].map((text) => ({ source: text }))),
    named: (name) => identifiers.get(name) ?? [],
    findDeclaration(identifier, name = getName(identifier)) {
      for (const scope of [...getAncestors(identifier), ...programs]) {
        const found = getScopeDeclarations(scope).get(name);
        if (found !== undefined) return found;
      }
      return null;
    },
  };
}

/** Recent results, because each cell of a chain is examined together with all the others. */
const parsed = new Map<string, readonly Node[]>();
const mostParsed = 500;

/** All nodes of a source, the program first; none if it has a syntax error. */
export function parseNodes(source: string): readonly Node[] {
  if (!parsed.has(source)) {
    if (parsed.size >= mostParsed) parsed.clear();
    try {
      parsed.set(source, collectNodes(parseProgram(source)));
    } catch {
      parsed.set(source, []);
    }
  }
  return parsed.get(source)!;
}

/** A node and everything in it, without the insides of nodes that `enters` refuses. */
export function collectNodes(root: Node, enters: (node: Node) => boolean = () => true): Node[] {
  const nodes = [root];
  for (const node of nodes)
    if (enters(node))
      for (const part of Object.keys(node).flatMap((key) => getChildren(node, key))) {
        parents.set(part, node);
        nodes.push(part);
      }
  return nodes;
}

const scopes = new WeakMap<Node, ReadonlyMap<string, Node>>();

function getScopeDeclarations(scope: Node): ReadonlyMap<string, Node> {
  if (!scopes.has(scope)) {
    const isBody = scope.type === "BlockStatement" && isFunction(getParent(scope));
    const names: readonly { name: string; node?: Node }[] = isBody
      ? findBodyNames(scope)
      : findScopeNames(scope);
    scopes.set(scope, new Map(names.map(({ name, node }) => [name, node ?? scope])));
  }
  return scopes.get(scope)!;
}

/** Innermost first. */
export function getAncestors(node: Node): Node[] {
  const all: Node[] = [];
  for (let at = getParent(node); at !== null; at = getParent(at)) all.push(at);
  return all;
}

export const isFunction = (node: Node | null): boolean =>
  /^(Arrow)?Function(Expression|Declaration)$/.test(node?.type ?? "");

/** The expressions that a function returns. */
export function findReturnedValues(func: Node): Node[] {
  const body = getChild(func, "body")!;
  if (body.type !== "BlockStatement") return [body];
  return collectNodes(body, (node) => !isFunction(node)).flatMap((node) =>
    node.type === "ReturnStatement" ? getChildren(node, "argument") : [],
  );
}

/** The node at the end of a path of properties. */
export const getDescendant = (node: Node | null, ...path: readonly string[]): Node | null =>
  path.reduce((at, property) => at && getChild(at, property), node);

/** The `b` of `a.b`; an empty string for other nodes. */
export const getFieldName = (node: Node | null): string =>
  node?.type === "MemberExpression" && !node["computed"] ? getName(getChild(node, "property")) : "";

/** The `b` of `a.b()`. */
export const getMethodName = (node: Node | null): string => getFieldName(getDescendant(node, "callee"));

export const getOperator = (node: Node | null): string => (node?.["operator"] as string | undefined) ?? "";

/** The initial value of a declared name, or its function declaration. */
export function getInitialValue(declaration: Node | null): Node | null {
  const parent = getParent(declaration);
  if (parent === null || getChild(parent, "id") !== declaration) return null;
  return isFunction(parent) ? parent : getChild(parent, "init");
}

/** Whether an identifier is the name of a field or a label, and not of a variable. */
export function isLabel(identifier: Node): boolean {
  const parent = getParent(identifier)!;
  return (
    !parent["computed"] &&
    !parent["shorthand"] &&
    ["key", "property", "label", "imported"].some((role) => parent[role] === identifier)
  );
}

/** The method or field with this name in the class around a node. */
export function findClassMember(node: Node, name: string): Node | undefined {
  const body = getAncestors(node).find(({ type }) => type === "ClassBody");
  return body && getChildren(body, "body").find((member) => getName(getChild(member, "key")) === name);
}

/** The uses of a declared name. */
export const findUses = (declaration: Node, tree: Tree): Node[] =>
  tree
    .named(getName(declaration))
    .filter((use) => use !== declaration && !isLabel(use) && tree.findDeclaration(use) === declaration);
