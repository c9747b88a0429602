/** Recognizes arrays, strings and numbers from the source alone, without a compiler. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { findPromisedType } from "./signatures.ts";
import {
  getFieldName,
  isFunction,
  getMethodName,
  getParent,
  getDescendant,
  findReturnedValues,
  type Tree,
  getInitialValue,
} from "./tree.ts";

type Kind = "array" | "string" | "number" | null;

const makesArrays = new Set("map filter flatMap flat split toSorted toReversed toSpliced".split(" "));

/** Declarations can refer to each other in a circle. */
const deepest = 12;

export function inferKind(node: Node | null, tree: Tree, depth = 0): Kind {
  if (node === null || depth > deepest) return null;
  const inner = (part: Node | null) => inferKind(part, tree, depth + 1);
  switch (node.type) {
    case "ArrayExpression":
    case "TSArrayType":
    case "TSTupleType":
      return "array";
    case "TSStringKeyword":
      return "string";
    case "TSNumberKeyword":
      return "number";
    case "Literal":
      return (["string", "number"] as const).find((kind) => typeof node["value"] === kind) ?? null;
    case "TSTypeAnnotation":
    case "TSTypeOperator":
      return node["operator"] === "keyof" ? null : inner(getChild(node, "typeAnnotation"));
    case "TSTypeReference":
      if (/^(Readonly)?Array$/.test(getName(getChild(node, "typeName")))) return "array";
      return inner(
        getDescendant(getParent(tree.findDeclaration(getChild(node, "typeName")!)), "typeAnnotation"),
      );
    case "Identifier": {
      const declaration = tree.findDeclaration(node);
      const parent = getParent(declaration);
      if (parent?.type === "Property")
        return inner(findFieldType(getName(getChild(parent, "key")), tree, inner));
      return declaration?.["optional"]
        ? null
        : inner(getDescendant(declaration, "typeAnnotation") ?? getInitialValue(declaration));
    }
    case "AwaitExpression":
      return inner(findPromisedType(getChild(node, "argument")!, tree));
    case "MemberExpression":
      return getFieldName(node) === "length"
        ? "number"
        : inner(findFieldType(getFieldName(node), tree, inner));
    case "CallExpression": {
      const called = getInitialValue(tree.findDeclaration(getChild(node, "callee")!));
      if (isFunction(called)) return returnsArrays(called!) ? "array" : null;
      const method = getMethodName(node);
      const receiver = getDescendant(node, "callee", "object");
      if (getName(receiver) === "Object") return /^(keys|values|entries)$/.test(method) ? "array" : null;
      if (makesArrays.has(method)) return "array";
      return method === "slice" || method === "concat" ? inner(receiver) : null;
    }
    default:
      return null;
  }
}

function returnsArrays(func: Node): boolean {
  const results = func["async"] || func["generator"] ? [] : findReturnedValues(func);
  const hasOneStatement = getChildren(getChild(func, "body")!, "body").every(
    ({ type }) => type === "ReturnStatement",
  );
  return hasOneStatement && results[0]?.type === "ArrayExpression";
}

/** The type of a field, if all fields with this name have the same kind. */
function findFieldType(name: string, tree: Tree, kind: (type: Node | null) => Kind): Node | null {
  const fields = tree.named(name).map(getParent);
  if (fields.some((field) => /^(New|Object)Expression$/.test(getDescendant(field, "value")?.type ?? "")))
    return null;
  const types = fields
    .filter((field) => field?.type === "TSPropertySignature")
    .map((field) => (field!["optional"] ? null : getDescendant(field, "typeAnnotation")));
  return new Set(types.map(kind)).size === 1 ? types[0]! : null;
}
