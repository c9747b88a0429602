/**
 * Pandoc's Markdown drops citations and labels, and its versions disagree about figures and formulas. So these nodes of its syntax tree
 * become the forms of MyST, which the import converts anyway.
 */
import { isObject } from "@lightcone/base";
import { codeBlock } from "../convert/markdown.ts";

type Node = { readonly t: string; readonly c?: unknown };
type Attributes = [id: string, classes: string[], options: [string, string][]];
type Linked = [Attributes, Node[], [address: string, title: string]];
type Citation = { citationId: string; citationPrefix: Node[]; citationSuffix: Node[] };

const fence = "````";
const none: Attributes = ["", [], []];
/** The format is HTML, because Pandoc keeps that also in a table that it writes as HTML. */
const inline = (text: string): Node => ({ t: "RawInline", c: ["html", text] });
const block = (text: string): Node => ({ t: "RawBlock", c: ["markdown", `${text}\n`] });
const paragraph = (content: readonly Node[]): Node => ({ t: "Para", c: content });
const isSpace = ({ t }: Node) => t === "Space" || t === "SoftBreak";
const forKatex = (tex: string) => tex.replace(/\\(?:ensuremath|qedhere)\b|(?<!\\)\\ $/g, "").trim();
const idOf = (label: string) => label.replace(/[^\w:-]/g, "-");
const anchorOf = (label: string) => (label === "" ? [] : [inline(`[]{#${idOf(label)}}`)]);
const optionOf = ([, , options]: Attributes, name: string) => options.find(([key]) => key === name)?.[1];

function nodesIn(value: unknown): Node[] {
  if (!isObject(value)) return [];
  return [...("t" in value ? [value as Node] : []), ...Object.values(value).flatMap(nodesIn)];
}

const textOf = (value: unknown) =>
  nodesIn(value)
    .map((node) => (node.t === "Str" ? node.c : isSpace(node) ? " " : ""))
    .join("");

function directive(head: string, options: Attributes[2], content: readonly Node[] = []): Node[] {
  const lines = options.map(([key, value]) => `:${key}: ${value}`);
  return [block([fence + head, ...lines].join("\n")), ...content, block(fence)];
}

/** Wraps the text between display formulas, so that these rise until they are blocks. */
function aroundFormulas(type: string, content: readonly Node[]): Node[] {
  const at = content.findIndex(({ t }) => t === "Math");
  if (at < 0) return content.every(isSpace) ? [] : [{ t: type, c: content }];
  const [, tex] = content[at]!.c as [Node, string];
  const before = content.slice(0, at).findLastIndex((node) => !isSpace(node));
  const after = content.findIndex((node, index) => index > at && !isSpace(node));
  return [
    ...aroundFormulas(type, content.slice(0, before + 1)),
    type === "Emph" ? content[at]! : block(codeBlock("math", [forKatex(tex)]).join("\n")),
    ...(after < 0 ? [] : aroundFormulas(type, content.slice(after))),
  ];
}

/** Version 2 has no node for a figure, but marks the title of its picture. */
function asFigure(node: Node): Node {
  const [image, ...others] = node.t === "Para" ? (node.c as Node[]) : [];
  if (image?.t !== "Image" || others.length > 0) return node;
  const [[id, ...attributes], caption, [address, title]] = image.c as Linked;
  if (!title.startsWith("fig:")) return node;
  const picture = { t: "Image", c: [["", ...attributes], caption, [address, ""]] };
  return { t: "Figure", c: [[id, [], []], [null, [paragraph(caption)]], [paragraph([picture])]] };
}

function role(name: string, text: string): Node | null {
  if (name === "entity") return inline(`&${text};`);
  if (/^(?:doc|download|term|abbr|index|kbd|guilabel|cite.*)$/.test(name))
    return inline(`{${name}}\`${text}\``);
  if (!/^(?:ref|numref|eq)$/.test(name)) return null;
  return inline(`{${name}}\`${text.replace(/[^<>]+(?=>?$)/, idOf)}\``);
}

/** Takes and returns Pandoc's JSON. */
export function simplifyTree(json: string, labels: readonly string[]): string {
  const tree: unknown = JSON.parse(json);
  const formulas = nodesIn(tree).flatMap(({ t, c }) => (t === "Math" ? [(c as [Node, string])[1]] : []));

  /** A rule gets the content of its node, and returns the replacement, or null to keep the node. */
  const rules: Record<string, (content: never) => Node[] | null> = {
    Math: ([{ t }, tex]: [Node, string]) =>
      t === "InlineMath" ? [inline(`$${forKatex(tex).replace(/\s+/g, " ")}$`)] : null,
    Emph: (content: Node[]) => aroundFormulas("Emph", visit(content)),
    Para: (content: Node[]) => aroundFormulas("Para", visit(content)),
    Plain: (content: Node[]) => aroundFormulas("Plain", visit(content)),
    Cite([citations]: [Citation[]]) {
      const keys = citations.map(({ citationId: key, citationPrefix: before, citationSuffix: after }) =>
        `${textOf(before)} @${key} ${textOf(after)}`.trim(),
      );
      return [inline(`[${keys.join("; ")}]`)];
    },
    Code([attributes, text]: [Attributes, string]) {
      const node = role(optionOf(attributes, "role") ?? "", text.replace(/\s+/g, " "));
      return node && [node];
    },
    CodeBlock([attributes, code]: [Attributes, string]) {
      const [id, [language = "text"]] = attributes;
      const caption = optionOf(attributes, "caption");
      return [
        ...aroundFormulas("Para", [...anchorOf(id), ...(caption ? [{ t: "Str", c: caption }] : [])]),
        { t: "CodeBlock", c: [["", [language], []], code] },
      ];
    },
    Header: ([level, [id], title]: [number, Attributes, Node[]]) =>
      labels.includes(id)
        ? [{ t: "Header", c: [level, none, [...visit(title), inline(` {#${idOf(id)}}`)]] }]
        : null,
    Link([attributes, text]: Linked) {
      const label = optionOf(attributes, "reference");
      if (label === undefined) return null;
      if (formulas.some((tex) => tex.includes(`\\label{${label}}`)))
        return [
          inline(`$\\${optionOf(attributes, "reference-type") === "ref" ? "ref" : "eqref"}{${label}}$`),
        ];
      const shown = { t: "Str", c: textOf(text).replace(/^\[(.*)\]$/, "$1") };
      return [labels.includes(label) ? { t: "Link", c: [none, [shown], [`#${idOf(label)}`, ""]] } : shown];
    },
    Span([attributes, content]: [Attributes, Node[]]) {
      const label = optionOf(attributes, "label") ?? labels.find((each) => each === attributes[0]);
      if (label === undefined) return attributes.flat(2).join("") === "" ? visit(content) : null;
      return [...anchorOf(label), ...(textOf(content) === `[${label}]` ? [] : visit(content))];
    },
    // With a size, Pandoc would write an element that pages leave out.
    Image: ([, description, target]: Linked) =>
      /\.(?:pdf|eps)$/i.test(target[0]) ? [{ t: "Image", c: [none, visit(description), target] }] : null,
    Figure([[id], [, caption], content]: [Attributes, [unknown, Node[]], Node[]]) {
      const asParagraphs = (nodes: Node[]) =>
        visit(nodes.map((node) => (node.t === "Plain" ? paragraph(node.c as Node[]) : node)));
      const [image, ...others] = nodesIn(content).filter(({ t }) => t === "Image");
      if (image === undefined || others.length > 0 || textOf(content).trim() !== textOf(image).trim())
        return asParagraphs([paragraph(anchorOf(id)), ...content, ...caption]);
      const [attributes, description, [address]] = image.c as Linked;
      const options = Object.entries({
        name: idOf(id || attributes[0]),
        width: optionOf(attributes, "width") ?? "",
        alt: (textOf(description).replace(/^image$/, "") || textOf(caption)).replace(/[[\]]/g, ""),
      });
      return directive(
        `{figure} ${address}`,
        options.filter(([, value]) => value !== ""),
        asParagraphs(caption),
      );
    },
    Div([[id, classes, options], content]: [Attributes, Node[]]) {
      const [kind = ""] = classes;
      if (kind === "toctree")
        return options.some(([key]) => key === "hidden") ? [] : directive("{toctree}", []);
      if (kind === "literalinclude") return directive(`{literalinclude} ${textOf(content)}`, options);
      // Version 2 writes no alerts.
      if (/^(?:note|tip|important|warning|caution)$/.test(kind) && textOf(content[0]).toLowerCase() === kind)
        return [{ t: "BlockQuote", c: [block(`[!${kind.toUpperCase()}]`), ...visit(content.slice(1))] }];
      if (kind === "index" || kind === "contents") return [];
      if (!labels.includes(id)) return null;
      const [first, ...rest] = content.map(asFigure);
      if (first?.t === "Table") return directive("{table}", [["name", idOf(id)]], visit(content));
      if (first?.t !== "Figure") return visit([paragraph(anchorOf(id)), ...content]);
      return visit([{ t: "Figure", c: (first.c as unknown[]).with(0, [id, [], []]) }, ...rest]);
    },
  };

  function visit<Value>(value: Value): Value {
    if (!isObject(value)) return value;
    if (!Array.isArray(value))
      return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, visit(each)])) as Value;
    return value.flatMap((each: unknown): unknown[] => {
      const node = isObject(each) && "t" in each ? asFigure(each as Node) : null;
      return (node && rules[node.t]?.(node.c as never)) ?? [visit(each)];
    }) as Value;
  }
  return JSON.stringify(visit(tree));
}
