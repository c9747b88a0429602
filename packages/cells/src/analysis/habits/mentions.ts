/** Finds the other places in which the code names a collection. They reveal what kind it is. */
import { getName, type Node } from "../syntax.ts";
import { getFieldName, getParent, getDescendant, type Tree, findUses, getInitialValue } from "./tree.ts";

/** The `b` of both `b` and `a.b`. */
export const getLastName = (node: Node | null): string => getFieldName(node) || getName(node);

/** The expressions that may be the same collection: the same variable, or a field with its name. */
export function findMentions(collection: Node, tree: Tree): Node[] {
  const name = getLastName(collection);
  if (name === "") return [];
  const declaration = tree.findDeclaration(collection);
  if (declaration !== null && getParent(declaration)?.type !== "Property")
    return [declaration, ...findUses(declaration, tree)];
  return tree.nodes.filter((node) => getLastName(node) === name);
}

/** The value after `name =` or `name:`. */
export const getAssignedValue = (mention: Node): Node | null =>
  getParent(mention)!["key"] === mention
    ? getDescendant(getParent(mention), "value")
    : getInitialValue(mention);
