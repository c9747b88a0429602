/** Rewrites the forms whose text Pandoc would drop as forms that it keeps. */
import { dedent, trimLines } from "../../convert/lines.ts";
import { commandsIn, environments, type Rewrite, rewrite, type Values } from "./syntax.ts";
import { algorithms, environmentSettings } from "./vocabulary.ts";

const boldLine = (text = "") => (text === "" ? "" : `\n\n\\textbf{${text}}\n\n`);
/** Steps of a slide. Step 0 and the modes, such as `<handout>`, may hide text, and so do not fit. */
const steps = String.raw`<(?!0)[\d,.+() -]+>`;

/** Pandoc 2 gives no caption to a picture in a group. */
function content(values: Values): string {
  const text = rewrites.reduce(rewrite, values.at(-1) ?? "");
  return text.includes("\\includegraphics") ? text : `{${text}}`;
}

const rewrites: readonly Rewrite[] = [
  [`(?:only|uncover|visible|onslide)${steps}`, "", () => ""],
  [`alt${steps}`, "mm", (both) => both.map((text) => content([text])).join(" ")],
  [String.raw`frame(?=[[{])`, "om", (values) => `\\begin{frame}\n\n${content(values)}\n\\end{frame}`],
  [String.raw`centerline|fbox|makebox|framebox|[hv]box(?: +to[^{}\n]*)?`, "oom", content],
  ["scalebox|rotatebox|raisebox", "omom", content],
  ["resizebox", "mmm", content],
  ["marginpar|marginnote|sidenote", "o", () => "\\footnote"],
  ["today", "", () => ""], // the clock of Pandoc's sandbox says 1970
  ["textemdash", "", () => "---"],
  ["textendash", "", () => "--"],
  [String.raw`(?:kern|[hv]skip) *-?[\d.]+ *[a-z]{2}(?: *(?:plus|minus) *[\d.]+ *[a-z]+)*`, "", () => "{}"],
  [
    String.raw`begin\{frame\}(?:${steps})?`,
    "oogg",
    ([, , title, subtitle]) =>
      `\\begin{frame}\n\n${title ? `\\frametitle{${title}}` : ""}${boldLine(subtitle)}`,
  ],
  [
    String.raw`begin\{(?:alert|example)?block\}(?:${steps})?`,
    "g",
    ([title]) => `\\begin{quote}${boldLine(title)}`,
  ],
  [String.raw`end\{(?:alert|example)?block\}`, "", () => "\\end{quote}"],
  ...Object.entries(environmentSettings).map(([shape, names]): Rewrite => [
    String.raw`begin\{(?=column|multicols|spacing|thebibliography|adjust|wrap)(?:${names})\}`,
    shape,
    (_, source) => `${source.slice(0, source.indexOf("}") + 1)}\n\n`,
  ]),
  ["bibitem", "om", ([, key]) => `\n\n\\cite{${key}}{} `],
];

export const plainLatex = (body: string): string =>
  withCaptions(withLabeledItems(rewrites.reduce(rewrite, body)));

/** Pandoc keeps a caption only for the picture of a figure and the rows of a table. */
const withCaptions = (text: string): string =>
  text.replace(
    environments(String.raw`(?:wrap)?(?:figure|table)\*?|listing`),
    (source, name: string, inner: string) => {
      const kept = name.startsWith("figure")
        ? "\\includegraphics"
        : name === "table"
          ? "\\begin{tabular"
          : null;
      if (kept !== null && inner.includes(kept)) return source;
      return `\n\n${rewrite(inner.replace(/^\s*\[.*?\]/, ""), ["caption", "om", ([, caption]) => `\n\n${caption}\n\n`])}\n\n`;
    },
  );

/** Pandoc keeps the label of an item only in a description. */
function withLabeledItems(text: string): string {
  const lists: string[] = [];
  return rewrite(text, [
    String.raw`(?:begin|end)\{(?:itemize|enumerate|description)\}|item(?:${steps})?`,
    "o",
    ([label], source) => {
      if (source.startsWith("\\begin")) lists.push(source);
      else if (source.startsWith("\\end")) lists.pop();
      else if (label && /itemize|enumerate/.test(lists.at(-1) ?? "")) return `\\item \\textbf{${label}} `;
      return source;
    },
  ]);
}

/** Each package has its own commands for conditions and loops, so only the source is sure to show the same algorithm. */
export const algorithmsAsCode = (body: string, listing: (code: string) => string): string =>
  body.replace(environments(algorithms), (_, _name, content: string) => {
    const heads = commandsIn(content, "caption|label", "om").map(({ name, values: [, text] }) =>
      name === "label" ? `\\label{${text}}` : boldLine(text),
    );
    const code = rewrite(content, ["caption|label", "om", () => ""]).replace(
      /^\[.*?\]|\\(?:begin|end)\{algorithmic\}(?:\[\d*\])?/g,
      "",
    );
    return `${heads.join("")}\n\n${listing(dedent(trimLines(code.split("\n"))).join("\n"))}\n\n`;
  });
