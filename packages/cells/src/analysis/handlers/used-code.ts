/** The code that a cell uses. The cells before it may also have protocols and runs of their own. */
import { getAncestors, isLabel, collectNodes, getParent, type Tree, findUses } from "../habits/tree.ts";
import { getChild, type Node } from "../syntax.ts";

/** The nodes of the tree's own source, and of all definitions that it needs. */
export function findUsedNodes(tree: Tree): ReadonlySet<Node> {
  const used = new Set(tree.nodes);
  for (const node of used) {
    const declaration = node.type === "Identifier" && !isLabel(node) ? tree.findDeclaration(node) : null;
    if (declaration === null || used.has(declaration)) continue;
    const statement = getAncestors(declaration).at(-2);
    for (const part of statement === undefined ? [] : collectNodes(statement)) used.add(part);
  }
  return used;
}

/** The call of a function, if the used code mentions the function nowhere else. */
export function findOnlyCall(func: Node, tree: Tree, used: ReadonlySet<Node>): Node | null {
  const name = getChild(func, "id") ?? getChild(getParent(func)!, "id");
  if (name === null) return null;
  const uses = findUses(name, tree).filter((use) => used.has(use) && getParent(use)!.type !== "TSTypeQuery");
  const call = uses.length === 1 ? getParent(uses[0]!) : null;
  return call !== null && getChild(call, "callee") === uses[0] ? call : null;
}
