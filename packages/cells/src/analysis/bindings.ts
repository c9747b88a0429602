import type { Kind } from "./names.ts";
import { getChild, getChildren, getName, type Node } from "./syntax.ts";

/** A name that a piece of syntax declares. `node` is the identifier. */
export type Binding = { readonly name: string; readonly kind: Kind; readonly node: Node };

const bind = (node: Node | null, kind: Kind): Binding[] =>
  node === null ? [] : [{ name: getName(node), kind, node }];

/**
 * The names that a pattern declares. A pattern is a parameter, the left side of a declaration, or the parameter of
 * `catch`.
 */
export function findPatternBindings(pattern: Node | null): Binding[] {
  switch (pattern?.type) {
    case "Identifier":
      return bind(pattern, "value");
    case "ObjectPattern":
      return getChildren(pattern, "properties").flatMap((property) =>
        findPatternBindings(property.type === "Property" ? getChild(property, "value") : property),
      );
    case "ArrayPattern":
      return getChildren(pattern, "elements").flatMap(findPatternBindings);
    case "AssignmentPattern":
      return findPatternBindings(getChild(pattern, "left"));
    case "RestElement":
      return findPatternBindings(getChild(pattern, "argument"));
    case "TSParameterProperty":
      return findPatternBindings(getChild(pattern, "parameter"));
    default:
      return [];
  }
}

export const findVariableBindings = (declaration: Node): Binding[] =>
  getChildren(declaration, "declarations").flatMap((declarator) =>
    findPatternBindings(getChild(declarator, "id")),
  );

/**
 * The names that a list of statements declares in its own block. `var` is not included, because it belongs to the
 * function.
 */
export const findBlockBindings = (statements: readonly Node[]): Binding[] =>
  statements.flatMap((statement) => {
    switch (statement.type) {
      case "VariableDeclaration":
        return statement["kind"] === "var" ? [] : findVariableBindings(statement);
      case "FunctionDeclaration":
        return bind(getChild(statement, "id"), "value");
      case "ClassDeclaration":
      case "TSEnumDeclaration":
        return bind(getChild(statement, "id"), "both");
      case "TSInterfaceDeclaration":
      case "TSTypeAliasDeclaration":
        return bind(getChild(statement, "id"), "type");
      case "ImportDeclaration":
        return getChildren(statement, "specifiers").flatMap((one) => bind(getChild(one, "local"), "both"));
      default:
        return [];
    }
  });

/** The properties in which statements can contain a `var` of the same function. */
const statementsUnder: Readonly<Record<string, readonly string[]>> = {
  BlockStatement: ["body"],
  CatchClause: ["body"],
  DoWhileStatement: ["body"],
  ForInStatement: ["left", "body"],
  ForOfStatement: ["left", "body"],
  ForStatement: ["init", "body"],
  IfStatement: ["consequent", "alternate"],
  LabeledStatement: ["body"],
  SwitchCase: ["consequent"],
  SwitchStatement: ["cases"],
  TryStatement: ["block", "handler", "finalizer"],
  WhileStatement: ["body"],
};

/** The names of each `var` in these statements. Nested functions are not searched. */
export const findHoistedBindings = (statements: readonly Node[]): Binding[] =>
  statements.flatMap((statement) =>
    statement.type === "VariableDeclaration" && statement["kind"] === "var"
      ? findVariableBindings(statement)
      : (statementsUnder[statement.type] ?? []).flatMap((property) =>
          findHoistedBindings(getChildren(statement, property)),
        ),
  );

/** The type parameters that a node declares, as in `<T, U extends T>`. */
export const findTypeParameterBindings = (node: Node): Binding[] => {
  const declaration = getChild(node, "typeParameters");
  return declaration === null ? [] : getChildren(declaration, "params").flatMap(bindTypeParameter);
};

/** The `T` in `<T>`, `[T in ...]` or `infer T`. The node itself contains the name. */
export const bindTypeParameter = (parameter: Node): Binding[] => bind(parameter, "type");
