/** The Markdown of a lab, for its page and for the search. */
import { escapeHtml, textMessages, type Translation, translator } from "@lightcone/base";
import { visit } from "unist-util-visit";
import { markdown, parseAside, treeHtml } from "../exercises/markdown-html.ts";
import { withTargets, type Origin } from "../files/written-addresses.ts";
import { loadHighlighter } from "../render/highlighter.ts";
import { themes } from "../theme/code-colors.ts";
import { textOf } from "../text/tree.ts";

/** HTML with colored code, and with tables that scroll. The text must be trusted. */
export async function labHtml(text: string, origin: Origin, translation?: Translation): Promise<string> {
  const highlighter = await loadHighlighter();
  const tree = parseAside(text);
  withTargets(origin)(tree);
  visit(tree, (node) => {
    if (node.type === "html") Object.assign(node, { type: "text" }); // as in List<Entry>
    if (node.type !== "code" || !highlighter.getLoadedLanguages().includes(node.lang ?? "")) return;
    const colored = highlighter.codeToHast(node.value, {
      lang: node.lang!,
      themes,
      defaultColor: false,
      structure: "inline",
    });
    node.data = { hChildren: colored.children.filter((child) => child.type === "element") };
  });
  const label = escapeHtml(translator(textMessages, translation)("table"));
  return treeHtml(tree)
    .replaceAll(
      "<table>",
      () => `<div class="lc-table" role="group" aria-label="${label}" tabindex="0"><table>`,
    )
    .replaceAll("</table>", "</table></div>");
}

/** The paragraphs of a text, without markup. */
export function paragraphsOf(text: string): string[] {
  const paragraphs: string[] = [];
  visit(markdown.parse(text), "paragraph", (node) => void paragraphs.push(textOf(node).replace(/\s+/g, " ")));
  return paragraphs;
}
