/** The code that a cell uses. The cells before it may also have protocols and runs of their own. */
import { ancestorsOf, isLabel, nodesIn, parentOf, type Tree, usesOf } from "../habits/tree.ts";
import { child, type Node } from "../syntax.ts";

/** The nodes of the tree's own source, and of all definitions that it needs. */
export function usedNodes(tree: Tree): ReadonlySet<Node> {
  const used = new Set(tree.nodes);
  for (const node of used) {
    const declaration = node.type === "Identifier" && !isLabel(node) ? tree.declarationOf(node) : null;
    if (declaration === null || used.has(declaration)) continue;
    const statement = ancestorsOf(declaration).at(-2);
    for (const part of statement === undefined ? [] : nodesIn(statement)) used.add(part);
  }
  return used;
}

/** The call of a function, if the used code mentions the function nowhere else. */
export function onlyCallOf(func: Node, tree: Tree, used: ReadonlySet<Node>): Node | null {
  const name = child(func, "id") ?? child(parentOf(func)!, "id");
  if (name === null) return null;
  const uses = usesOf(name, tree).filter((use) => used.has(use) && parentOf(use)!.type !== "TSTypeQuery");
  const call = uses.length === 1 ? parentOf(uses[0]!) : null;
  return call !== null && child(call, "callee") === uses[0] ? call : null;
}
