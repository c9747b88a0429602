import {
  findPatternBindings,
  findBlockBindings,
  bindTypeParameter,
  findTypeParameterBindings,
  findVariableBindings,
  findHoistedBindings,
  type Binding,
} from "./bindings.ts";
import type { Kind } from "./names.ts";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";

type Named = { readonly name: string; readonly kind: Kind };

/** The names that each type of node declares for the code inside it. Other nodes declare none. */
const addedBy: Readonly<Record<string, (node: Node) => readonly Named[]>> = {
  Program: (node) => findBodyBindings(getChildren(node, "body")),
  BlockStatement: (node) => findBlockBindings(getChildren(node, "body")),
  StaticBlock: (node) => findBodyBindings(getChildren(node, "body")),
  SwitchStatement: (node) =>
    findBlockBindings(getChildren(node, "cases").flatMap((one) => getChildren(one, "consequent"))),
  ForStatement: (node) => findLoopBindings(getChild(node, "init")),
  ForInStatement: (node) => findLoopBindings(getChild(node, "left")),
  ForOfStatement: (node) => findLoopBindings(getChild(node, "left")),
  CatchClause: (node) => findPatternBindings(getChild(node, "param")),

  FunctionDeclaration: (node) => [...findSignatureBindings(node), argumentsObject],
  FunctionExpression: (node) => [...getOwnName(node), ...findSignatureBindings(node), argumentsObject],
  ArrowFunctionExpression: findSignatureBindings,
  MethodDefinition: findTypeParameterBindings,
  ClassDeclaration: findTypeParameterBindings,
  ClassExpression: (node) => [...getOwnName(node), ...findTypeParameterBindings(node)],

  TSDeclareFunction: findSignatureBindings,
  TSDeclareMethod: findSignatureBindings,
  TSFunctionType: findSignatureBindings,
  TSConstructorType: findSignatureBindings,
  TSMethodSignature: findSignatureBindings,
  TSCallSignatureDeclaration: findSignatureBindings,
  TSConstructSignatureDeclaration: findSignatureBindings,
  TSIndexSignature: findSignatureBindings,
  TSInterfaceDeclaration: findTypeParameterBindings,
  TSTypeAliasDeclaration: findTypeParameterBindings,
  TSMappedType: (node) => getChildren(node, "typeParameter").flatMap(bindTypeParameter),
  TSEnumDeclaration: (node) =>
    getChildren(node, "members").map((member) => ({ name: getName(getChild(member, "id")), kind: "value" })),
};

export const findScopeNames = (node: Node): readonly Named[] => addedBy[node.type]?.(node) ?? [];

/** The names of a function's body. They have a scope inside that of the parameters, whose default values do not see them. */
export const findBodyNames = (body: Node): readonly Named[] => findBodyBindings(getChildren(body, "body"));

/** The names after `infer` in the `extends` part of a conditional type. They are visible in its true branch. */
export function findInferredNames(node: Node): readonly Binding[] {
  if (node.type === "TSInferType") return getChildren(node, "typeParameter").flatMap(bindTypeParameter);
  if (node.type === "TSConditionalType")
    return ["checkType", "trueType", "falseType"].flatMap((part) => findInferredNamesUnder(node, part));
  return Object.keys(node).flatMap((property) => findInferredNamesUnder(node, property));
}

const findInferredNamesUnder = (node: Node, property: string): Binding[] =>
  getChildren(node, property).flatMap((one) => findInferredNames(one));

const findBodyBindings = (statements: readonly Node[]) => [
  ...findBlockBindings(statements),
  ...findHoistedBindings(statements),
];

const findLoopBindings = (head: Node | null) =>
  head?.type === "VariableDeclaration" && head["kind"] !== "var" ? findVariableBindings(head) : [];

/** Parameters and type parameters. Functions have `params`, and types have `parameters`. */
function findSignatureBindings(node: Node): readonly Named[] {
  const parameters = [...getChildren(node, "params"), ...getChildren(node, "parameters")];
  return [...findTypeParameterBindings(node), ...parameters.flatMap(findPatternBindings)];
}

/** The name of a function or class expression, which is visible only inside it. */
const getOwnName = (node: Node): Named[] =>
  getChild(node, "id") === null
    ? []
    : [{ name: getName(getChild(node, "id")), kind: node.type === "ClassExpression" ? "both" : "value" }];

const argumentsObject: Named = { name: "arguments", kind: "value" };
