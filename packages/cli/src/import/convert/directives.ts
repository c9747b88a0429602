/** Converts the directives of MyST, such as a fence that begins with `{note}`. */
import { posix } from "node:path";
import { readYaml } from "../source/yaml.ts";
import type { Context } from "./context.ts";
import { displayFormula } from "./formulas.ts";
import { endOf, trimLines } from "./lines.ts";
import { childLinks, link, picture, readLinked } from "./links.ts";
import { alertOf, anchor, bold, box, capitalize, codeBlock, escapeText, openDetails } from "./markdown.ts";

export const cellsDoNotRun =
  "this cell is not run, so its output is missing. Paste the output if readers need it.";

type Directive = {
  readonly name: string;
  readonly argument: string;
  readonly options: Readonly<Record<string, string>>;
  readonly body: readonly string[];
};

export function convertDirective(
  name: string,
  argument: string,
  lines: readonly string[],
  context: Context,
): string[] {
  const directive = { name, argument, ...splitOptions(lines) };
  const label = directive.options["label"] ?? directive.options["name"];
  const convert = converters.find(([names]) => names.split(" ").includes(name))?.[1] ?? admonition;
  return ["", ...(label ? [anchor(label), ""] : []), ...trimLines(convert(directive, context)), ""];
}

function splitOptions(lines: readonly string[]): Pick<Directive, "options" | "body"> {
  const isYaml = lines[0]?.trim() === "---";
  const option = /^\s*:([\w-]+):(.*)$/;
  const end = isYaml
    ? endOf(lines, 1, (line) => line.trim() !== "---")
    : endOf(lines, 0, (line) => option.test(line));
  const entries = isYaml
    ? Object.entries(readYaml(lines.slice(1, end).join("\n")).data)
    : lines.slice(0, end).map((line) => option.exec(line)!.slice(1));
  const options = Object.fromEntries(entries.map(([key, value]) => [String(key), String(value).trim()]));
  return { options, body: trimLines(lines.slice(isYaml ? end + 1 : end)) };
}

const content = ({ body }: Directive, { convert }: Context) => convert(body.join("\n"));
const caption = ({ argument }: Directive, { convert }: Context) =>
  argument ? [bold(convert(argument).join(" ")), ""] : [];

const converters: readonly (readonly [
  string,
  (directive: Directive, context: Context) => readonly string[],
])[] = [
  ["index contents meta exercise-end comment todo", () => []],
  ["toctree tableofcontents", (_, context) => childLinks(context)],
  ["code code-block sourcecode code-cell", code],
  ["mermaid", ({ body }) => codeBlock("mermaid", body)],
  ["math", math],
  ["figure image", figure],
  ["raw only", forOneFormat],
  ["tab-set grid grid-item div container glossary figure-md", content],
  ["table rubric card grid-item-card", (...given) => [...caption(...given), ...content(...given)]],
  ["list-table", listTable],
  ["iframe video", ({ argument }, context) => [link(escapeText(argument), argument, context)]],
  ["youtube", ({ argument }) => [`<https://www.youtube.com/watch?v=${encodeURIComponent(argument)}>`]],
  [
    "include",
    ({ argument, options }, { include }) => include(argument, argument, (text) => excerpt(text, options)),
  ],
  ["literalinclude", literalInclude],
  ["exercise-start", (directive, context) => [bold(titleOf(directive, context) || "Exercise")]],
  ["solution-start", () => openDetails("Solution", "closed")],
  ["solution-end", () => ["</details>"]],
];

function forOneFormat(directive: Directive, context: Context): string[] {
  const { name, argument } = directive;
  if (argument === "html" || argument === "not latex") return content(directive, context);
  if (argument !== "latex" && argument !== "jupyter")
    context.report(
      `{${name}} ${argument}`,
      "this part depends on a setting, so it was left out. Copy it if everyone may read it.",
    );
  return [];
}

function titleOf({ argument, options }: Directive, { site, page, convert }: Context): string {
  const label = site.labelOf(options["label"] ?? "", page);
  return [label?.number && label.text, convert(argument).join(" ")].filter(Boolean).join(": ");
}

function admonition(directive: Directive, context: Context): string[] {
  const { name, argument, options, body } = directive;
  if ("hidden" in options) return [];
  const classes = (options["class"] ?? "").split(/[\s,]+/);
  const isFolded =
    "collapsible" in options ||
    [name, ...classes].some((each) => /^(?:dropdown|toggle|solution|tab-item|tabbed|tab)$/.test(each));
  const isKnown =
    isFolded ||
    alertOf(name) ||
    /^(?:prf:.*|exercise|seealso|margin|sidebar|aside|topic|epigraph|pull-quote)$/.test(name);
  if (!isKnown) {
    context.report(
      `{${name}}`,
      `the directive {${name}} is unknown; its content, if any, is folded. Write it in Markdown.`,
    );
    return body.length === 0 ? [] : box({ kind: name, fold: "closed" }, codeBlock("", body));
  }
  const fold = !isFolded ? undefined : /^(?:|true)$/.test(options["open"] ?? "no") ? "open" : "closed";
  const kind =
    classes.find(alertOf) ??
    name
      .replace("prf:", "")
      .replace("seealso", "see also")
      .replace(/^(?:margin|sidebar|aside)$/, "note");
  // In these, the text may begin on the first line.
  if (alertOf(name) && name !== "admonition")
    return box({ kind, fold }, context.convert([argument, ...body].join("\n")));
  const title = name === "solution" ? capitalize(name) : titleOf(directive, context);
  return box({ kind, title, fold }, content(directive, context));
}

function code({ name, argument, options, body }: Directive, context: Context): string[] {
  const { tags = "", load } = options;
  if (name === "code-cell") context.report("{code-cell}", cellsDoNotRun);
  if (/remove[-_](?:cell|input)/.test(tags)) return [];
  const language =
    argument.replace(/^i?python\d?$/, "python").replace(/^none$/, "") ||
    (name === "code-cell" ? "python" : "");
  const loaded = load === undefined ? null : readLinked(load, load, context);
  const block = codeBlock(language, loaded ? trimLines(loaded.text.split("\n")) : body, options["caption"]);
  return /hide[-_](?:cell|input)/.test(tags) ? box({ kind: "code", fold: "closed" }, block) : block;
}

function math({ argument, options, body }: Directive, { site, page }: Context): string[] {
  const number = site.labelOf(options["label"] ?? "", page)?.number;
  const tex = [argument, ...body].join("\n");
  const aligned =
    /(?<!\\)&/.test(tex) && !tex.includes("\\begin") ? `\\begin{aligned}\n${tex}\n\\end{aligned}` : tex;
  return displayFormula(number ? `${aligned} \\tag{${number}}` : aligned);
}

function figure(directive: Directive, context: Context): string[] {
  const { argument: address, options } = directive;
  return [
    picture({ address, description: options["alt"] ?? "", width: options["width"] }, context),
    "",
    ...content(directive, context),
  ];
}

function listTable(directive: Directive, context: Context): string[] {
  const cell = (text: string) =>
    context.convert(text.trim().replace(/\n\s*/g, " ")).join(" ").replaceAll("|", "\\|");
  const rows = directive.body
    .join("\n")
    .split(/^[*-](?=\s)/m)
    .slice(1);
  const [head = [], ...others] = rows.map((row) =>
    row
      .split(/^ {1,4}[-*](?=\s|$)/m)
      .slice(1)
      .map(cell),
  );
  return [
    ...caption(directive, context),
    ...[head, head.map(() => "---"), ...others].map((cells) => `| ${cells.join(" | ")} |`),
  ];
}

function literalInclude({ argument, options }: Directive, context: Context): string[] {
  const found = readLinked(argument, argument, context, (text) => excerpt(text, options));
  const language = options["language"] ?? posix.extname(argument).slice(1);
  return found ? codeBlock(language, trimLines(found.text.split("\n")), options["caption"]) : [];
}

/** The part of a file that the options select. Null if it cannot be found: the rest of the file may be a solution. */
function excerpt(text: string, options: Directive["options"]): string | null {
  if ("pyobject" in options) return null;
  let lines = text
    .split("\n")
    .slice(Number(options["start-line"] ?? 0), Number(options["end-line"] ?? Infinity));
  for (const [name, shift] of Object.entries({
    "start-after": 1,
    "start-at": 0,
    "end-before": 0,
    "end-at": 1,
  })) {
    const mark = options[name]?.replace(/^(["'])(.*)\1$/, "$2");
    if (mark === undefined) continue;
    const at = lines.findIndex((line) => line.includes(mark));
    if (at < 0) return null;
    lines = name.startsWith("start") ? lines.slice(at + shift) : lines.slice(0, at + shift);
  }
  const ranges = (options["lines"] ?? "-").split(",").map((range) => range.trim().split("-"));
  return ranges
    .flatMap(([from, to = from]) => lines.slice(Number(from || 1) - 1, Number(to || Infinity)))
    .join("\n");
}
