import type { Translation } from "@lightcone/base";
import rehypeRaw from "rehype-raw";
import rehypeSanitize from "rehype-sanitize";
import remarkRehype, { defaultHandlers } from "remark-rehype";
import { unified } from "unified";
import { visit } from "unist-util-visit";
import type { Warn } from "../diagnostics/problem.ts";
import { isSeparator } from "../text/escaped-citations.ts";
import type { Tree } from "../model/tree.ts";
import { fromHtml, type Content, type Html, type HtmlElement } from "./from-html.ts";
import { schema } from "./tags.ts";
import { htmlOptions } from "../text/html-options.ts";

/**
 * The tree of a note with elements in place of its pieces of HTML. A tag may begin in one block and end in another, so the whole
 * note passes through an HTML parser. Code, formulas and the separators in escaped citations wait outside it.
 */
export function withSafeHtml(tree: Tree, warn: Warn, translation?: Translation): Tree {
  const kept: Content[] = [];
  const keepAs =
    (tagName: string) =>
    (_: unknown, node: Content): HtmlElement => ({
      type: "element",
      tagName,
      properties: { dataKeptNode: kept.push(node) - 1 },
      children: [],
    });
  const html = unified()
    .use(remarkRehype, {
      allowDangerousHtml: true,
      footnoteLabelTagName: "div",
      ...htmlOptions(translation),
      handlers: {
        code: keepAs("pre"),
        math: keepAs("pre"),
        inlineMath: keepAs("span"),
        text: (state, node) => (isSeparator(node) ? keepAs("span") : defaultHandlers.text)(state, node),
      },
    })
    .use(rehypeRaw)
    .use(() => (raw: Html) => visit(raw, "element", (element) => prepare(element, warn)))
    .use(rehypeSanitize, schema)
    .runSync(tree);
  return fromHtml(html, kept, translation);
}

/** Keeps the anchor of `<a name>`, and reports the addresses that the sanitizer will remove. */
function prepare(element: HtmlElement, warn: Warn): void {
  const { tagName, properties } = element;
  if (tagName === "a" && properties["name"]) properties["id"] ??= properties["name"];
  for (const key of ["href", "src"] as const) {
    const url = String(properties[key] ?? "").trim();
    const scheme = /^[^/?#:]*(?=:)/.exec(url)?.[0].toLowerCase();
    if (scheme === undefined) continue;
    properties[key] = scheme + url.slice(scheme.length);
    if (!schema.protocols![key]!.includes(scheme))
      warn(
        element,
        `a page cannot use an address with \`${scheme}:\``,
        "Write `https://...`, or the path of a file in the course.",
      );
  }
}
