/** Converts the boxes and tabs of MkDocs, Obsidian, Docusaurus, Quarto and Jekyll. */
import type { BlockRule, Context } from "./context.ts";
import {
  dedent,
  enclosed,
  endOf,
  endOfIndented,
  heading,
  indentedBox,
  indentOf,
  isBlank,
  trimLines,
} from "./lines.ts";
import { alertOf, anchor, attribute, box, tab } from "./markdown.ts";
import { classesIn, foldsContent, isHidden } from "./visibility.ts";

/** A box named "notes" or "comment" is an ordinary one in these tools. */
const isHiddenKind = (kind: string, context: Context) =>
  !/^(?:notes|comment)$/.test(kind) && isHidden("", context, [kind]);

/** `!!! note "Title"`, `??? note`, or a group of `=== "Tab"`. */
export const mkdocsBoxes: BlockRule = (lines, at, context) => {
  const { blocks, inline } = context;
  const tabs: { name: string; body: string[]; isSelected: boolean }[] = [];
  let next = at;
  for (let start = at; ; start = endOf(lines, next, isBlank)) {
    const [, marker, words = "", title] = indentedBox.exec(lines[start] ?? "") ?? [];
    if (marker === undefined || (start > at && !/^===\+?$/.test(marker))) break;
    next = endOfIndented(lines, start + 1, indentOf(lines[start]!) + 2);
    const [kind = "note", ...more] = words
      .split(/\s/)
      .filter((word) => !["", "inline", "end"].includes(word));
    if (next === start + 1 && title === undefined && (more.length > 0 || !alertOf(kind))) return null; // an exclamation
    if (!marker.startsWith("===") && isHiddenKind(kind, context)) return { output: [], next };
    const body = blocks(dedent(lines.slice(start + 1, next)));
    const isSentence = !alertOf(kind) && !/^[a-z-]+$/.test(kind);
    const name = inline(title ?? (isSentence ? words : more.join(" ")));
    const fold = marker === "!!!" ? undefined : marker === "???+" ? "open" : "closed";
    if (!marker.startsWith("===")) return { output: box({ kind, title: name, fold }, body), next };
    tabs.push({ name, body, isSelected: marker.includes("+") });
  }
  tabs.sort((a, b) => +b.isSelected - +a.isSelected);
  return next === at ? null : { output: tabs.flatMap(({ name, body }, i) => tab(name, i === 0, body)), next };
};

/** `/// details | Title` of PyMdown. */
export const slashBox: BlockRule = (lines, at, { blocks, inline }) => {
  const [, kind, title = ""] = /^ *\/{3,} *([a-z-]+) *(?:\|(.*))?$/.exec(lines[at]!) ?? [];
  if (kind === undefined) return null;
  const { body, next } = enclosed(lines, at, /^ *\/{3,} *\w/, /^ *\/{3,}\s*$/);
  const content = blocks(body.slice(endOf(body, 0, (line) => /^ {4}\w+:/.test(line))));
  if (kind === "caption" || kind === "html") return { output: ["", ...content], next };
  const fold = kind === "tab" || foldsContent(kind) ? "closed" : undefined;
  return { output: box({ kind, title: inline(title), fold }, content), next };
};

/** The content of a quote that begins with `[!kind]- Title`. */
export function callout(lines: readonly string[], context: Context): string[] | null {
  const { blocks, inline } = context;
  const [, kind, sign, title = ""] =
    /^ *\[!([^[\]|]+)(?:\|[^\]]*)?\](?!\()([-+]?)(.*)$/u.exec(lines[0]!) ?? [];
  if (kind === undefined) return null;
  if (isHiddenKind(kind.toLowerCase(), context)) return [];
  const fold = sign === "-" ? "closed" : sign === "+" ? "open" : undefined;
  return box({ kind: kind.toLowerCase(), title: inline(title), fold }, blocks(lines.slice(1)));
}

/** Pandoc also allows colons at the end of an opening line. */
const closingColons = /(?:^| ):{3,}\s*$(?<!^ *:{3,} *(?:[\w-]+|\{.*\}) +:+\s*)/;

/** `:::tip[Title]` of Docusaurus, or `::: {.callout-tip}` and the other divisions of Quarto. */
export const colonBox: BlockRule = (lines, at, context) => {
  const [, first] = /^ *:{3,} *([^\s:].*)$/.exec(lines[at]!) ?? [];
  if (first === undefined || /^\w+\.\w/.test(first)) return null; // mkdocstrings names a module in this way
  const goesOn = (line: string) => /^[^}]+$/.test(line.replace(/"[^"]*"/g, '""'));
  const end = first.startsWith("{") ? endOf(lines, at, goesOn) : at;
  const last = lines[end]?.includes("}") ? end : at;
  const rest = [first, ...lines.slice(at + 1, last + 1)].join(" ");
  const [, word = "", words = "", attributes = ""] = /^([\w-]*)(.*?)(\{(?:"[^"]*"|[^"{}])*\})?$/s.exec(
    rest.replace(/(?<![\s:])[\s:]+$/, ""),
  )!;
  const isOneLine = / :::\s*$/.test(rest) && !isBlank(words);
  const { body, next } = isOneLine
    ? { body: [words], next: at + 1 }
    : enclosed(lines, last, /^ *:{3,} *[^\s:]/, closingColons);
  const classes = [word, ...classesIn(attributes)].filter(Boolean);
  if (isHidden(attributes, context, classes)) {
    if (next > lines.length)
      context.report(lines[at]!, "this hidden part never ends, so the text after it was left out. Close it.");
    return { output: [], next };
  }
  if (classes.includes("panel-tabset")) return { output: headingTabs(body, context), next };

  const [, id] = /[{ ]#([\w:-]+)/.exec(attributes) ?? [];
  const start = id === undefined ? [] : ["", anchor(id)];
  const isDivision =
    word === "" || context.page.tool === "quarto" || /^(?:columns?|incremental|callout-.*)$/.test(word);
  const kind = isDivision
    ? (classes
        .find((name) => /^callout|^proof$/.test(name) || alertOf(name) || foldsContent(name))
        ?.replace("callout-", "") ??
      (/^(?:thm|lem|cor|prp|def|exm|exr)-/.test(id ?? "")
        ? context.site.labelOf(id!, context.page)?.text
        : undefined))
    : word;
  if (kind === undefined) return { output: [...start, "", ...trimLines(context.blocks(body)), ""], next };
  const given = attribute(attributes, "title") ?? (isOneLine ? "" : words.trim().replace(/^\[(.*)\]$/, "$1"));
  const content = isDivision && given === "" ? takeHeading(body) : { title: given, body };
  const collapse = attribute(attributes, "collapse")?.toLowerCase();
  const fold =
    collapse === "false" ? "open" : collapse || [kind, ...classes].some(foldsContent) ? "closed" : undefined;
  return {
    output: [
      ...start,
      ...box({ kind, title: context.inline(content.title), fold }, context.blocks(content.body)),
    ],
    next,
  };
};

export function takeHeading(lines: readonly string[]) {
  const [first = "", ...body] = trimLines(lines);
  const title = heading.exec(first)?.[2];
  return title === undefined ? { title: "", body: lines } : { title, body };
}

function headingTabs(lines: readonly string[], { blocks, inline }: Context): string[] {
  const levels = lines.map((line) => heading.exec(line)?.[1]);
  const top = levels.find(Boolean);
  const starts = levels.flatMap((level, at) => (level && level === top ? [at] : []));
  const tabs = starts.map((start, i) => takeHeading(lines.slice(start, starts[i + 1])));
  return [
    ...blocks(lines.slice(0, starts[0])),
    ...tabs.flatMap(({ title, body }, i) => tab(inline(title), i === 0, blocks(body))),
  ];
}
