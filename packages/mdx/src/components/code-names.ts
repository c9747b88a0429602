import type { CodeNode } from "./shown-value.ts";

type Names = { readonly used: string[]; readonly bound: string[]; readonly elements: string[] };

/** The names that code uses, and those that it defines anywhere in it. */
export function namesIn(program: CodeNode | null | undefined): Names {
  const names: Names = { used: [], bound: [], elements: [] };
  const walk = (value: unknown, isPattern: boolean): void => {
    if (Array.isArray(value)) return value.forEach((item) => walk(item, isPattern));
    if (typeof value !== "object" || value === null || !("type" in value)) return;
    const node = value as CodeNode;
    if (node.type === "Identifier")
      return void names[isPattern ? "bound" : "used"].push(String(node["name"]));
    if (node.type === "JSXOpeningElement") {
      let name = node["name"] as CodeNode;
      while (name.type === "JSXMemberExpression") name = name["object"] as CodeNode;
      if (name.type === "JSXIdentifier") names.elements.push(String(name["name"]));
    }
    for (const [key, child] of Object.entries(node)) {
      const isLabel =
        (node.type === "ImportSpecifier" && key === "imported") ||
        (node.type === "MemberExpression" && key === "property") ||
        (node.type === "Property" && key === "key");
      if (isLabel && node["computed"] !== true) continue;
      const isBinding =
        ["params", "id", "local"].includes(key) || (key === "param" && node.type === "CatchClause");
      walk(
        child,
        isBinding || (isPattern && key !== "right" && !(key === "key" && node["computed"] === true)),
      );
    }
  };
  walk(program, false);
  return names;
}
