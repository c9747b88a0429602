/** Finds the other places in which the code names a collection. They reveal what kind it is. */
import { nameOf, type Node } from "../syntax.ts";
import { fieldOf, parentOf, partOf, type Tree, usesOf, valueOf } from "./tree.ts";

/** The `b` of both `b` and `a.b`. */
export const lastNameOf = (node: Node | null): string => fieldOf(node) || nameOf(node);

/** The expressions that may be the same collection: the same variable, or a field with its name. */
export function mentionsOf(collection: Node, tree: Tree): Node[] {
  const name = lastNameOf(collection);
  if (name === "") return [];
  const declaration = tree.declarationOf(collection);
  if (declaration !== null && parentOf(declaration)?.type !== "Property")
    return [declaration, ...usesOf(declaration, tree)];
  return tree.nodes.filter((node) => lastNameOf(node) === name);
}

/** The value after `name =` or `name:`. */
export const valueGivenTo = (mention: Node): Node | null =>
  parentOf(mention)!["key"] === mention ? partOf(parentOf(mention), "value") : valueOf(mention);
