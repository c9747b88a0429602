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

const foldedKinds = /^(?:details|spoiler|solution|answer|dropdown|toggle|collapse)$/;

/** `!!! note "Title"`, `??? note`, or a group of `=== "Tab"`. */
export const mkdocsBoxes: BlockRule = (lines, at, { blocks, inline }) => {
  const output: string[][] = [];
  let next = at;
  for (let start = at; ; start = endOf(lines, next, isBlank)) {
    const [, marker, words = "", title] = indentedBox.exec(lines[start] ?? "") ?? [];
    if (marker === undefined || (start > at && !/^===\+?$/.test(marker))) break;
    next = endOfIndented(lines, start + 1, indentOf(lines[start]!) + 2);
    const [kind = "note", ...more] = words.split(" ").filter((word) => !["", "inline", "end"].includes(word));
    if (next === start + 1 && title === undefined && (more.length > 0 || !alertOf(kind))) return null; // an exclamation
    const body = blocks(dedent(lines.slice(start + 1, next)));
    const name = inline(title ?? more.join(" "));
    const fold = marker === "!!!" ? undefined : marker === "???+" ? "open" : "closed";
    if (!marker.startsWith("===")) return { output: box({ kind, title: name, fold }, body), next };
    output.push(tab(name, start === at, body));
  }
  return next === at ? null : { output: output.flat(), next };
};

/** `/// details | Title` of PyMdown. */
export const slashBox: BlockRule = (lines, at, { blocks, inline }) => {
  const [, kind, title = ""] = /^ *\/{3,} *([a-z-]+) *(?:\|(.*))?$/.exec(lines[at]!) ?? [];
  if (kind === undefined) return null;
  const { body, next } = enclosed(lines, at, /^ *\/{3,} *\w/, /^ *\/{3,}\s*$/);
  const content = blocks(body.slice(endOf(body, 0, (line) => /^ {4}\w+:/.test(line))));
  if (kind === "caption" || kind === "html") return { output: ["", ...content], next };
  const fold = kind === "tab" || foldedKinds.test(kind) ? "closed" : undefined;
  return { output: box({ kind, title: inline(title), fold }, content), next };
};

/** The content of a quote that begins with `[!kind]- Title`, or ends with a class such as `{: .solution}`. */
export function callout(lines: readonly string[], { blocks, inline }: Context): string[] | null {
  const [, kind, sign, title = ""] =
    /^ *\[!([\p{L}\d -]+)(?:\|[^\]]*)?\]([-+]?)(?!\()(.*)$/u.exec(lines[0]!) ?? [];
  const fold = sign === "-" ? "closed" : sign === "+" ? "open" : undefined;
  if (kind !== undefined)
    return box({ kind: kind.toLowerCase(), title: inline(title), fold }, blocks(lines.slice(1)));
  const [, name] = /^\{: *\.(?:\w+-+)?(\w+) *\}\s*$/.exec(lines.at(-1)!) ?? [];
  if (name === undefined || !(alertOf(name) || foldedKinds.test(name))) return null;
  const content = takeHeading(lines.slice(0, -1));
  return box(
    { kind: name, title: inline(content.title), fold: alertOf(name) ? undefined : "closed" },
    blocks(content.body),
  );
}

/** `:::tip[Title]` of Docusaurus, or `::: {.callout-tip}` and the other divisions of Quarto. */
export const colonBox: BlockRule = (lines, at, context) => {
  const [, rest] = /^ *:{3,} *([^\s:].*)$/.exec(lines[at]!) ?? [];
  if (rest === undefined) return null;
  const [, word = "", words = "", attributes = ""] = /^([\w-]*)(.*?)(\{[^{}]*\})?[\s:]*$/.exec(rest)!;
  const isOneLine = / :::\s*$/.test(rest) && !isBlank(words);
  const { body, next } = isOneLine
    ? { body: [words], next: at + 1 }
    : enclosed(lines, at, /^ *:{3,} *[^\s:]/, /(?:^| ):{3,}\s*$/);
  const classes = [word, ...(attributes.match(/(?<=[{ ]\.)[\w-]+/g) ?? [])].filter(Boolean);
  if (isHidden(classes, attributes)) {
    if (/-(?:profile|meta)/.test(attributes))
      context.report(
        rest,
        "this part depends on a setting of Quarto, so it was left out. Copy it if everyone may read it.",
      );
    return { output: [], next };
  }
  if (classes.includes("panel-tabset")) return { output: headingTabs(body, context), next };

  const [, id] = /[{ ]#([\w:-]+)/.exec(attributes) ?? [];
  const start = id === undefined ? [] : ["", anchor(id)];
  const isDivision =
    word === "" || context.page.tool === "quarto" || /^(?:columns?|incremental|callout-.*)$/.test(word);
  const kind = isDivision
    ? (classes
        .find((name) => /^callout|^proof$/.test(name) || alertOf(name) || foldedKinds.test(name))
        ?.replace("callout-", "") ??
      (/^(?:thm|lem|cor|prp|def|exm|exr)-/.test(id ?? "")
        ? context.site.labelOf(id!, context.page)?.text
        : undefined))
    : word;
  if (kind === undefined) return { output: [...start, "", ...trimLines(context.blocks(body)), ""], next };
  const given = attribute(attributes, "title") ?? (isOneLine ? "" : words.trim().replace(/^\[(.*)\]$/, "$1"));
  const content = isDivision && given === "" ? takeHeading(body) : { title: given, body };
  const collapse = attribute(attributes, "collapse")?.toLowerCase();
  const fold = collapse === "false" ? "open" : collapse || foldedKinds.test(kind) ? "closed" : undefined;
  return {
    output: [
      ...start,
      ...box({ kind, title: context.inline(content.title), fold }, context.blocks(content.body)),
    ],
    next,
  };
};

/** Speaker notes, and parts for other formats or other readers. */
function isHidden(classes: readonly string[], attributes: string): boolean {
  if (classes.some((name) => ["notes", "hidden", "comment", "instructor"].includes(name))) return true;
  if (/(?:when|unless)-(?:profile|meta)/.test(attributes)) return true;
  const isWeb = (format: string) => /html|revealjs/.test(format);
  const applies =
    isWeb(attribute(attributes, "when-format") ?? "html") &&
    !isWeb(attribute(attributes, "unless-format") ?? "");
  return classes.includes(applies ? "content-hidden" : "content-visible");
}

function takeHeading(lines: readonly string[]) {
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
