/** A text block as data for React. Every tag and every property comes from this file, never from the text. */
import { visit } from "unist-util-visit";
import { isElement, readElement } from "../text/elements.ts";
import { isInputElement } from "../text/input-schemas.ts";
import { quotes } from "../text/quotes.ts";
import type { TreeNode } from "../model/tree.ts";
import { normalized } from "./fences.ts";
import { limits } from "./limits.ts";
import { parseText } from "./parse-text.ts";
import type { Read, TextNode } from "./types.ts";

/** The tree of a text block, or its problems. The result of `repairText` has no problems. */
export function textTree(source: string): Read<TextNode[]> {
  const file = "text";
  const parsed = parseText(normalized(source), file);
  if (!parsed.ok) return parsed;
  const tree = parsed.value;
  const input = tree.children.find((node) => isElement(node) && isInputElement(node.name));
  if (input !== undefined) {
    const { line, column } = input.position!.start;
    const words = { message: "an input cannot be part of a text", hint: "Give it a block of its own." };
    return { ok: false, problems: [{ file, line, column, ...words }] };
  }
  quotes()(tree);
  const addresses = new Map<string, string>();
  visit(tree, "definition", ({ identifier, url }) => {
    // Many links can share a definition, so a long one would multiply.
    if (!addresses.has(identifier) && url.length <= limits.shortLink) addresses.set(identifier, url);
  });
  return { ok: true, value: convert(tree, { addresses, isInLink: false }) };
}

type Context = { readonly addresses: ReadonlyMap<string, string>; readonly isInLink: boolean };
type Of<Type extends TreeNode["type"]> = Extract<TreeNode, { type: Type }>;
type Props = Exclude<TextNode, string>["props"];

const element = (tag: string, children: readonly TextNode[] = [], props: Props = {}): TextNode[] => [
  { tag, props, children },
];

const childrenOf = (node: TreeNode, context: Context): TextNode[] =>
  "children" in node ? node.children.flatMap((child) => convert(child, context)) : [];

const plainTags: Partial<Record<TreeNode["type"], string>> = {
  blockquote: "blockquote",
  break: "br",
  delete: "del",
  emphasis: "em",
  strong: "strong",
  thematicBreak: "hr",
};

function convert(node: TreeNode, context: Context): TextNode[] {
  const inner = () => childrenOf(node, context);
  switch (node.type) {
    case "text":
      return [node.value];
    case "paragraph":
      return isOnlyBoxes(node) ? inner() : element("p", inner());
    case "heading":
      return element(`h${Math.max(2, node.depth)}`, inner()); // the title of the notebook is the only h1
    case "inlineCode":
      return element("code", [node.value]);
    case "code":
      return element("pre", element("code", [node.value]));
    case "inlineMath":
    case "math":
      return element("Formula", [], { tex: node.value, isBlock: node.type === "math" });
    case "link":
    case "image":
      return link(node, node.url, context);
    case "linkReference":
    case "imageReference":
      return link(node, context.addresses.get(node.identifier) ?? "", context);
    case "list":
      return list(node, context);
    case "table":
      return table(node, context);
    case "footnoteReference":
      return element("sup", [node.label ?? node.identifier]);
    case "footnoteDefinition":
      return element("blockquote", [...element("sup", [node.label ?? node.identifier]), ...inner()]);
    case "mdxJsxFlowElement":
    case "mdxJsxTextElement":
      // The parser has checked the names of the element and of its attributes, and that all values are texts.
      return element(node.name!, inner(), { ...readElement(node, "").values } as Props);
    default: {
      const tag = plainTags[node.type];
      return tag === undefined ? inner() : element(tag, inner());
    }
  }
}

/** A box on one line is parsed as part of a paragraph, but HTML allows no section in a paragraph. */
const isOnlyBoxes = ({ children }: Of<"paragraph">) =>
  children.some((child) => isElement(child) && child.name !== "Sidenote");

/** A picture becomes a link, so that opening a notebook loads nothing from the site of a stranger. */
function link(node: TreeNode, href: string, context: Context): TextNode[] {
  const isPicture = node.type === "image" || node.type === "imageReference";
  const children = isPicture ? [node.alt || "Picture"] : childrenOf(node, { ...context, isInLink: true });
  if (href === "" || context.isInLink) return children;
  return element("a", children.length > 0 ? children : [href], { href });
}

function list({ ordered, start, spread, children }: Of<"list">, context: Context): TextNode[] {
  const isTight = spread !== true && children.every((item) => item.spread !== true);
  const items = children.flatMap(({ checked, children: parts }) => {
    const box = typeof checked === "boolean" ? [checked ? "☑ " : "☐ "] : [];
    const content = parts.flatMap((part, index) => {
      if (part.type !== "paragraph" || isOnlyBoxes(part)) return convert(part, context);
      const line = [...(index === 0 ? box : []), ...childrenOf(part, context)];
      return isTight ? line : element("p", line);
    });
    return element("li", content);
  });
  return ordered === true
    ? element("ol", items, (start ?? 1) === 1 ? {} : { start: start! })
    : element("ul", items);
}

function table({ align, children: [header, ...rows] }: Of<"table">, context: Context): TextNode[] {
  const row = ({ children }: Of<"tableRow">, tag: string) =>
    element(
      "tr",
      children.flatMap((cell, column) => {
        const side = align?.[column];
        return element(
          cell.children.length === 0 ? "td" : tag,
          childrenOf(cell, context),
          side ? { align: side } : {},
        );
      }),
    );
  const body = rows.flatMap((one) => row(one, "td"));
  return element("table", [
    ...element("thead", row(header!, "th")),
    ...(body.length > 0 ? element("tbody", body) : []),
  ]);
}
