/** Reads the types that the sources declare for functions and methods. */
import { getChild, getChildren, getName, type Node } from "../syntax.ts";
import { getMethodName, getParent, getDescendant, type Tree, getInitialValue } from "./tree.ts";

/** The member with this name in the named type of a variable or a parameter. */
export function findMember(declaration: Node | null, name: string, tree: Tree): Node | null {
  const typeName = getDescendant(declaration, "typeAnnotation", "typeAnnotation", "typeName");
  const type = typeName && getParent(tree.findDeclaration(typeName));
  const body = getDescendant(type, "typeAnnotation") ?? getDescendant(type, "body");
  const members = body ? [...getChildren(body, "members"), ...getChildren(body, "body")] : [];
  return members.find((member) => getName(getChild(member, "key")) === name) ?? null;
}

function findSignature(call: Node, tree: Tree): Node | null {
  const callee = getChild(call, "callee")!;
  if (getMethodName(call) === "") return getInitialValue(tree.findDeclaration(callee));
  const member = findMember(tree.findDeclaration(getChild(callee, "object")!), getMethodName(call), tree);
  return member?.type === "TSPropertySignature"
    ? getDescendant(member, "typeAnnotation", "typeAnnotation")
    : member;
}

/** The `T` of a call that is declared to return a `Promise<T>`. */
export function findPromisedType(call: Node, tree: Tree): Node | null {
  const signature = call.type === "CallExpression" ? findSignature(call, tree) : null;
  const type =
    getDescendant(signature, "returnType", "typeAnnotation") ??
    getDescendant(signature, "typeAnnotation", "typeAnnotation");
  if (getName(getDescendant(type, "typeName")) !== "Promise") return null;
  const given = getChild(type!, "typeArguments") ?? getChild(type!, "typeParameters");
  return given && getChildren(given, "params")[0]!;
}
