import { themes } from "../theme/code-colors.ts";
import { foldedImports } from "./folded-imports.ts";
import { loadHighlighter } from "./highlighter.ts";

/**
 * The code of a cell as HTML: `<pre><code>` with one `<span class="line">` for each line. Each word has its colors in the
 * variables `--shiki-light` and `--shiki-dark`. The imports at the top are in a `<details>` of their own.
 * Only scripts use this function, because our pages color their cells themselves.
 */
export async function highlight(source: string): Promise<string> {
  const highlighter = await loadHighlighter();
  const lines = source.split("\n");
  const html = highlighter.codeToHtml(source, {
    lang: "typescript",
    themes,
    defaultColor: false,
    tabindex: "-1",
    transformers: [
      {
        pre(node) {
          delete node.properties["style"];
        },
        line(node, number) {
          const { length } = /^ */.exec(lines[number - 1] ?? "")![0];
          if (length > 0) node.properties["style"] = `--indent:${length}`;
        },
      },
    ],
  });
  return withFoldedImports(html, source);
}

function withFoldedImports(html: string, source: string): string {
  const { lines: count = 0, hasTypes = false } = foldedImports(source) ?? {};
  const [, open = "", code = "", close = ""] = /^(<pre[^>]*><code>)(.*)(<\/code><\/pre>)$/s.exec(html)!;
  const lines = code.split("\n");
  const sized = open.replace("<pre", `<pre style="--lines:${lines.length - count}"`);
  const shown = sized + lines.slice(count).join("\n") + close;
  if (count === 0) return shown;
  const summary = hasTypes ? "Imports and types" : "Imports";
  const imports = `${open}${lines.slice(0, count).join("\n")}\n${close}`;
  return `<details class="lc-imports"><summary>${summary}</summary>${imports}</details>${shown}`;
}
