/** Turns sanitized HTML into the kind of tree that an MDX lesson has, so that pages, slides and the search read both alike. */
import { textMessages, type Translation, translator } from "@lightcone/base";
import type rehypeRaw from "rehype-raw";
import { visit } from "unist-util-visit";
import type { Tree } from "../model/tree.ts";

export type Html = ReturnType<ReturnType<typeof rehypeRaw>>;
type HtmlNode = Html["children"][number];
export type HtmlElement = Extract<HtmlNode, { type: "element" }>;
type Properties = HtmlElement["properties"];
export type Content = Tree["children"][number];

const containers = /^(?:details|div|figure|section)$/;
const structures = /^(?:col|colgroup|dl|ol|table|tbody|tfoot|thead|tr|ul)$/;
const textBlocks = /^(?:caption|dd|dt|figcaption|li|summary|td|th)$/;
const blockTypes = /^(?:blockquote|code|heading|list|math|mdxJsxFlowElement|paragraph|table|thematicBreak)$/;

const isBlock = (node: Content): boolean =>
  blockTypes.test(node.type) || ("children" in node && node.children.some(isBlock));
const isFilled = (node: Content | HtmlNode) => node.type !== "text" || /[^ \t\n]/.test(node.value);
const named = ({ children }: HtmlElement, name: string) =>
  children.filter((child): child is HtmlElement => child.type === "element" && child.tagName === name);

/** `kept` has the nodes whose numbers are in the attribute `data-kept-node`. */
export function fromHtml(html: Html, kept: readonly Content[], translation?: Translation): Tree {
  const t = translator(textMessages, translation);
  const inside = ({ children }: Html | HtmlElement): Content[] => children.flatMap(convert);

  function convert(node: HtmlNode): Content | Content[] {
    if (node.type === "text") return { type: "text", value: node.value, position: node.position };
    if (node.type !== "element") return [];
    const { tagName: name, properties } = node;
    if ("dataKeptNode" in properties) return kept[Number(properties["dataKeptNode"])] ?? [];
    if (/^(?:audio|iframe|img|video)$/.test(name)) return medium(node);
    if (/^[ou]l$/.test(name) && named(node, "li").length === node.children.filter(isFilled).length)
      return list(node);
    if (name === "table") return table(node);
    if (name === "input") return other({ ...node, properties: { ...properties, ariaLabel: t("done") } }, []);
    return (name === "pre" ? preformatted : other)(node, inside(node));
  }

  function list(element: HtmlElement): Content {
    const children = named(element, "li").map((item) =>
      nodeOf(item, {
        type: "listItem",
        spread: named(item, "p").length > 0,
        children: asBlocks(inside(item)),
      }),
    );
    const start = Number(element.properties["start"] ?? 1);
    return nodeOf(element, { type: "list", ordered: element.tagName === "ol", start, children });
  }

  /** A table of Markdown has one row of headers, and rows of equal length. */
  function table(element: HtmlElement): Content {
    const rowsIn = (part: string) => named(element, part).flatMap((each) => named(each, "tr"));
    const head = rowsIn("thead");
    const body = rowsIn("tbody");
    const rows = [...head.map((row) => named(row, "th")), ...body.map((row) => named(row, "td"))];
    const isPlain =
      head.length === 1 &&
      rows.every(({ length }) => length === rows[0]!.length) &&
      [
        ...named(element, "caption"),
        ...rowsIn("tfoot"),
        ...named(head[0]!, "td"),
        ...body.flatMap((row) => named(row, "th")),
      ].length === 0;
    if (!isPlain) {
      const properties = { className: ["lc-table"], role: "group", ariaLabel: t("table"), tabIndex: 0 };
      return tagOf({ ...element, tagName: "div", properties }, [
        tagOf(element, inside(element).filter(isFilled)),
      ]);
    }
    const children = rows.map((cells) => ({
      type: "tableRow",
      children: cells.map((cell) => nodeOf(cell, { type: "tableCell", children: inside(cell) })),
    }));
    return nodeOf(element, { type: "table", children });
  }

  return { type: "root", children: asBlocks(inside(html)) };
}

function other(element: HtmlElement, children: Content[]): Content | Content[] {
  const { tagName: name, properties } = element;
  const { href, ...rest } = properties;
  if (/^(?:picture|source|track)$/.test(name)) return children;
  if (name === "p")
    return children.some(isFilled) || "id" in rest ? nodeOf(element, { type: "paragraph", children }) : [];
  if (name === "hr") return nodeOf(element, { type: "thematicBreak" });
  if (name === "br") return nodeOf(element, { type: "break" });
  if (name === "blockquote") return nodeOf(element, { type: name, children: asBlocks(children) });
  if (/^h\d$/.test(name)) return nodeOf(element, { type: "heading", depth: Number(name[1]), children });
  if (href !== undefined) return nodeOf(element, { type: "link", url: href, children }, rest);
  if (name === "center") return other({ ...element, tagName: "div", properties: { align: name } }, children);
  if (containers.test(name)) return tagOf(element, asBlocks(children));
  if (structures.test(name)) return tagOf(element, children.filter(isFilled));
  if (textBlocks.test(name)) return tagOf(element, children);
  const [first] = children;
  if (name === "code" && children.length === 1 && first?.type === "text" && !first.value.includes("\n"))
    return nodeOf(element, { type: "inlineCode", value: first.value });
  // As a tag of MDX, an element that is alone in a paragraph would lose the paragraph.
  return nodeOf(element, {
    type: name === "strong" ? name : "emphasis",
    children,
    data: { hName: name, hProperties: rest },
  });
}

/** The compiler removes the indentation of lines in ordinary text. */
function preformatted(element: HtmlElement, children: Content[]): Content {
  const block = tagOf(element, children);
  visit(block, "text", (node) => {
    node.data = { hName: "span", hChildren: [{ type: "text", value: node.value }] };
  });
  return block;
}

/** A picture, a video, a sound or a frame. */
function medium(element: HtmlElement): Content {
  const { src = named(element, "source")[0]?.properties["src"], alt, ...hProperties } = element.properties;
  const description = String(alt ?? hProperties["title"] ?? "");
  if (src === undefined) return { type: "text", value: description };
  const data = { hName: element.tagName, hProperties, hChildren: named(element, "track") };
  return nodeOf(element, { type: "image", url: src, alt: description, data });
}

const nodeOf = (element: HtmlElement, fields: object, hProperties: Properties = element.properties) =>
  ({ position: element.position, data: { hProperties }, ...fields }) as Content;

function tagOf({ tagName: name, properties, position }: HtmlElement, children: Content[]): Content {
  const attributes = Object.entries(properties).map(([key, value]) => ({
    type: "mdxJsxAttribute",
    name: key.replace(/(?<=^data|^aria).+/, (rest) => `-${rest.toLowerCase()}`),
    value: value === true ? null : [value].flat().join(" "),
  }));
  return { type: "mdxJsxFlowElement", name, attributes, children, position } as Content;
}

/** Puts each stretch of text between blocks into a paragraph. */
function asBlocks(nodes: readonly Content[]): Content[] {
  const blocks: Content[] = [];
  let line: Content[] | null = null;
  for (const node of nodes) {
    if (isBlock(node)) {
      blocks.push(node);
      line = null;
    } else if (line !== null) line.push(node);
    else if (isFilled(node)) {
      line = [node];
      blocks.push({ type: "paragraph", children: line, position: node.position } as Content);
    }
  }
  return blocks;
}
