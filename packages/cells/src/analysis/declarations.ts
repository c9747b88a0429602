import { findBlockBindings, findHoistedBindings } from "./bindings.ts";
import { mergeKinds, type Kind } from "./names.ts";
import { getChildren, getPosition, type Node, type Position } from "./syntax.ts";

/** A name that a cell defines for all cells, with the position of its first declaration. */
export type Declaration = Position & { readonly name: string; readonly kind: Kind };

/** The names that a program defines, in the order of the source. Imports and names like `_x` are not included. */
export function findDeclarations(program: Node): Declaration[] {
  const statements = getChildren(program, "body").filter(
    (statement) => statement.type !== "ImportDeclaration",
  );
  const declared = new Map<string, Declaration>();
  const bindings = [...findBlockBindings(statements), ...findHoistedBindings(statements)];
  for (const { name, kind, node } of bindings.sort((a, b) => a.node.start - b.node.start)) {
    if (name.startsWith("_")) continue;
    const earlier = declared.get(name);
    declared.set(
      name,
      earlier ? { ...earlier, kind: mergeKinds(earlier.kind, kind) } : { name, kind, ...getPosition(node) },
    );
  }
  return [...declared.values()];
}
