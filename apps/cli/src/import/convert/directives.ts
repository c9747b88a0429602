/** Converts the directives of MyST, such as a fence that begins with `{note}`. */
import { posix } from "node:path";
import { namesSolution, namesStaffOnly } from "../privacy/words.ts";
import { readYaml } from "../source/yaml.ts";
import type { Context } from "./context.ts";
import { displayFormula } from "./formulas.ts";
import { dedent, endOf, trimLines } from "./lines.ts";
import { childLinks, link, picture, readLinked } from "./links.ts";
import { alertOf, anchor, bold, box, capitalize, codeBlock, escapeText, openDetails } from "./markdown.ts";
import {
  classesIn,
  dependsOnSetting,
  doubtIfHiding,
  doubtPart,
  foldsContent,
  isHidden,
} from "./visibility.ts";

export const cellsDoNotRun =
  "this cell is not run, so its output is missing. Paste the output if readers need it.";

type Directive = {
  readonly name: string;
  readonly argument: string;
  readonly options: Readonly<Record<string, string>>;
  readonly classes: readonly string[];
  readonly body: readonly string[];
};

/** `rest` is the text after the name, such as ` .dropdown} Title`. */
export function convertDirective(
  name: string,
  rest: string,
  lines: readonly string[],
  context: Context,
): string[] {
  const [, attributes = "", argument = ""] = /^([^}]*)\}? *(.*)$/.exec(rest)!;
  const { options, body } = splitOptions(
    /^:(?:class|tags|hidden|label|name):/.test(lines[1] ?? "") ? trimLines(lines) : lines,
  );
  const classes = [
    ...classesIn(attributes.replaceAll(",", " .")),
    ...(options["class"] ?? (name === "container" || name === "div" ? argument : "")).split(/[\s,]+/),
  ];
  const kinds = [name, ...classes].filter((kind) => !/^(?:notes|comment|solution-end)$/.test(kind));
  const isRemoved = /remove[-_]cell/.test([options["tags"], ...classes].join());
  if ("hidden" in options || (isRemoved && name !== "code-cell") || isHidden("", context, kinds)) {
    if (name.endsWith("-start")) doubtPart(`{${name}${rest}`, context);
    else if (name !== "toctree") return [];
  }
  const label = options["label"] ?? options["name"];
  const convert = converters.find(([names]) => names.split(" ").includes(name))?.[1] ?? admonition;
  const output = convert({ name, argument, options, classes, body }, context);
  if (output.length === 0) context.leaveOut(lines.join("\n"));
  const needsFold = convert !== admonition && !name.endsWith("-start") && classes.some(foldsContent);
  const shown = needsFold ? box({ kind: "details", fold: "closed" }, output) : output;
  return ["", ...(label ? [anchor(label), ""] : []), ...trimLines(shown), ""];
}

function splitOptions(lines: readonly string[]): Pick<Directive, "options" | "body"> {
  const options: Record<string, string> = {};
  if (lines[0]?.trim() === "---") {
    const end = endOf(lines, 1, (line) => line.trim() !== "---");
    for (const [key, value] of Object.entries(readYaml(lines.slice(1, end).join("\n")).data))
      options[key] = String(value).trim();
    return { options, body: trimLines(lines.slice(end + 1)) };
  }
  let last = "";
  const end = endOf(lines, 0, (line) => {
    const [, key, value = ""] = /^\s*(?::|#\| *)([\w-]+):(.*)$/.exec(line) ?? [];
    const [, more] =
      /^(?::|#\|) +(.*)$/.exec(line) ?? (last === "alt" ? /^ +(\S.*)$/.exec(line) : null) ?? [];
    if (key !== undefined) options[(last = key)] = value.trim();
    else if (last !== "" && more !== undefined) options[last] += ` ${more}`;
    else return false;
    return true;
  });
  return { options, body: trimLines(lines.slice(end)) };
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
  ["mermaid", mermaid],
  ["math", math],
  ["figure image", figure],
  ["raw only ifconfig", forOneFormat],
  ["tab-set grid grid-item div container glossary figure-md", content],
  ["table rubric card grid-item-card", (...given) => [...caption(...given), ...content(...given)]],
  ["list-table", listTable],
  ["iframe video", ({ argument }, context) => [link(escapeText(argument), argument, context)]],
  ["youtube", ({ argument }) => [`<https://www.youtube.com/watch?v=${encodeURIComponent(argument)}>`]],
  ["include", include],
  ["literalinclude", literalInclude],
  ["exercise-start", (directive, context) => [bold(titleOf(directive, context) || "Exercise")]],
  ["solution-start", () => openDetails("Solution", "closed")],
  ["solution-end", () => ["</details>"]],
];

function forOneFormat(directive: Directive, context: Context): string[] {
  const { name, argument } = directive;
  if (argument === "html" || argument === "not latex") return content(directive, context);
  if (argument !== "latex" && argument !== "jupyter")
    context.report(`{${name}} ${argument}`, dependsOnSetting);
  return [];
}

function titleOf({ argument, options }: Directive, { site, page, convert }: Context): string {
  const label = site.labelOf(options["label"] ?? "", page);
  return [label?.number && label.text, convert(argument).join(" ")].filter(Boolean).join(": ");
}

function admonition(directive: Directive, context: Context): string[] {
  const { name, argument, options, classes, body } = directive;
  const isFolded =
    "collapsible" in options ||
    [name, ...classes].some(foldsContent) ||
    /^(?:tab-item|tabbed|tab)$/.test(name);
  const isKnown =
    isFolded ||
    alertOf(name) ||
    /^(?:prf:.*|exercise|seealso|margin|sidebar|aside|topic|epigraph|pull-quote)$/.test(name);
  if (!isKnown) {
    doubtIfHiding(name, `{${name}}`, context);
    for (const [source, inner = ""] of body.join("\n").matchAll(/\.\. +([\w-]+)::/g))
      doubtIfHiding(inner.replace("ifconfig", "if"), source, context);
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
  if (alertOf(name) && name !== "admonition" && !(isFolded && body.length > 0))
    return box({ kind, fold }, context.convert([argument, ...body].join("\n")));
  const title = name === "solution" ? capitalize(name) : titleOf(directive, context);
  return box({ kind, title, fold }, content(directive, context));
}

function code({ name, argument, options, body }: Directive, context: Context): string[] {
  const { tags = "", load } = options;
  if (name === "code-cell") context.report("{code-cell}", cellsDoNotRun);
  if (/remove[-_](?:cell|input)/.test(tags)) return [];
  if (namesSolution(tags) || namesStaffOnly(tags)) doubtPart(tags, context);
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
  const rows = dedent(directive.body)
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

function mermaid(directive: Directive, context: Context): string[] {
  if (directive.body.length > 0) return codeBlock("mermaid", directive.body);
  return literalInclude({ ...directive, options: { language: "mermaid" } }, context);
}

function include(directive: Directive, context: Context): string[] {
  const { argument, options } = directive;
  if (["literal", "code", "lang", "language"].some((key) => key in options))
    return literalInclude(directive, context);
  return context.include(argument, argument, (text) => excerpt(text, options));
}

function literalInclude({ argument, options }: Directive, context: Context): string[] {
  const found = readLinked(argument, argument, context, (text) => excerpt(text, options));
  if (found === null && context.site.files.conversions.get(context.file)?.original)
    context.doubt(argument, `it lost the listing "${argument}"`);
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
