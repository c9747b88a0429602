import { createScope, type Meaning, type Scope } from "./names.ts";
import { findInferredNames, findScopeNames, findBodyNames } from "./scopes.ts";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";
import { memberName, notUses, patternsUnder } from "./uses-tables.ts";

/** Called for each use of a name, with the scope that contains it. */
export type Refer = (node: Node, meaning: Meaning, scope: Scope, isAssigned?: boolean) => void;

/** Visits a node and reports the names that it uses. */
export function visit(node: Node, scope: Scope, refer: Refer): void {
  switch (node.type) {
    case "Identifier":
      return node["name"] === "this" ? undefined : refer(node, "value", scope);
    case "TSTypeReference":
      return visitNamed(node, "typeName", "type", scope, refer);
    case "TSExpressionWithTypeArguments":
      return visitNamed(node, "expression", "type", scope, refer);
    case "TSTypeQuery":
      return visitNamed(node, "exprName", "value", scope, refer);
    case "TSConditionalType":
      return visitConditionalType(node, scope, refer);
    case "AssignmentExpression":
      visitPatterns(node, "left", scope, refer, true);
      return visitUnder(node, ["right"], scope, refer);
    case "UpdateExpression":
      return visitPatterns(node, "argument", scope, refer, true);
    case "SwitchStatement":
      visitUnder(node, ["discriminant"], scope, refer);
      return visitUnder(node, ["cases"], createScope(scope, findScopeNames(node)), refer);
    default:
      return visitInside(node, createScope(scope, findScopeNames(node)), refer);
  }
}

function visitInside(node: Node, scope: Scope, refer: Refer): void {
  const isMemberName = (property: string) => property === memberName[node.type] && node["computed"] !== true;
  for (const property of Object.keys(node)) {
    if (notUses[node.type]?.includes(property) || isMemberName(property)) continue;
    if (patternsUnder[node.type]?.includes(property)) visitPatterns(node, property, scope, refer, false);
    else if (property === "left" && isLoopOverNames(node)) visitPatterns(node, property, scope, refer, true);
    else if (property === "body" && isFunction(node)) visitBody(getChild(node, "body"), scope, refer);
    else visitUnder(node, [property], scope, refer);
  }
}

const isLoopOverNames = (node: Node) =>
  /^For(In|Of)Statement$/.test(node.type) && getChild(node, "left")?.type !== "VariableDeclaration";
const isFunction = (node: Node) => /Function(Declaration|Expression)$/.test(node.type);

const visitUnder = (node: Node, properties: readonly string[], scope: Scope, refer: Refer): void => {
  for (const property of properties) for (const one of getChildren(node, property)) visit(one, scope, refer);
};

function visitBody(body: Node | null, scope: Scope, refer: Refer): void {
  if (body?.type === "BlockStatement")
    visitUnder(body, ["body"], createScope(scope, findBodyNames(body)), refer);
  else if (body !== null) visit(body, scope, refer);
}

/** `A.B.C` uses only `A`. The other parts of the node, such as type arguments, are visited as usual. */
function visitNamed(node: Node, property: string, meaning: Meaning, scope: Scope, refer: Refer): void {
  let leftmost = getChild(node, property);
  while (leftmost?.type === "TSQualifiedName") leftmost = getChild(leftmost, "left");
  // The parser treats `as const` as a type with this name.
  if (leftmost?.type === "Identifier" && getName(leftmost) !== "const") refer(leftmost, meaning, scope);
  visitUnder(
    node,
    Object.keys(node).filter((other) => other !== property),
    scope,
    refer,
  );
}

function visitConditionalType(node: Node, scope: Scope, refer: Refer): void {
  visitUnder(node, ["checkType", "extendsType", "falseType"], scope, refer);
  const inferred = getChildren(node, "extendsType").flatMap(findInferredNames);
  visitUnder(node, ["trueType"], createScope(scope, inferred), refer);
}

const visitPatterns = (node: Node, property: string, scope: Scope, refer: Refer, assigns: boolean): void => {
  for (const pattern of getChildren(node, property)) visitPattern(pattern, scope, refer, assigns);
};

/** Visits a pattern that declares names or, with `assigns`, assigns to existing names and members. */
function visitPattern(pattern: Node, scope: Scope, refer: Refer, assigns: boolean): void {
  const inside = (...properties: string[]) => {
    for (const property of properties)
      for (const inner of getChildren(pattern, property)) visitPattern(inner, scope, refer, assigns);
  };
  switch (pattern.type) {
    case "Identifier":
      if (assigns) refer(pattern, "value", scope, true);
      return visitUnder(pattern, ["typeAnnotation", "decorators"], scope, refer);
    case "Property":
      if (pattern["computed"] === true) visitUnder(pattern, ["key"], scope, refer);
      return inside("value");
    case "AssignmentPattern":
      visitUnder(pattern, ["right"], scope, refer);
      return inside("left");
    case "ObjectPattern":
    case "ArrayPattern":
    case "RestElement":
    case "TSParameterProperty":
    case "TSAsExpression":
    case "TSSatisfiesExpression":
    case "TSTypeAssertion":
    case "TSNonNullExpression":
    case "ParenthesizedExpression":
      visitUnder(pattern, ["typeAnnotation"], scope, refer);
      return inside("properties", "elements", "argument", "parameter", "expression");
    default:
      return visit(pattern, scope, refer);
  }
}
