/** Decides which angle brackets in a note are HTML. */
import { defaultSchema, type Options } from "rehype-sanitize";
import { visit } from "unist-util-visit";
import { allElements, isVoid } from "../text/element-names.ts";
import type { Warn } from "../diagnostics/problem.ts";
import type { Tree } from "../model/tree.ts";

const more =
  "abbr audio big caption center cite col colgroup dfn figcaption figure font iframe mark small track u video wbr";

/** GitHub's safe HTML, with videos and a few harmless elements. */
export const schema: Options = {
  ...defaultSchema,
  tagNames: [...defaultSchema.tagNames!, ...more.split(" ")],
  attributes: {
    ...defaultSchema.attributes,
    "*": [
      ..."align alt checked colSpan dir height hidden lang open rowSpan scope span start title width".split(
        " ",
      ),
      "dataKeptNode",
      ["id", /^(?!__)/], // an id becomes a global name, and Next's own begin like this
    ],
    div: [["dataSlide", "", "only", "skip", "notes"]],
    ol: [...defaultSchema.attributes!["ol"]!, "type", "reversed"],
    audio: ["src"],
    iframe: ["src"],
    source: ["src"],
    video: ["src", "loop", "muted"],
    track: ["src", "kind", "label", "srcLang", "default"],
  },
  clobber: [],
  protocols: {
    ...defaultSchema.protocols,
    href: [...defaultSchema.protocols!["href"]!, "ftp", "tel"],
    src: ["http", "https", "data"],
  },
};

export const comments = /<!--(?:-?>|[^]*?(?:-->|$))/g;
const active = /<(script|style|svg)[\s>][^]*?(?:<\/\1>|$)|<(?:link|meta)\s[^<>]*>/gi;
/** The sanitizer removes these tags and keeps their content. */
const wrappers = /^(?:article|aside|body|button|footer|form|header|html|label|main|nav|nobr|noscript|time)$/;
const brackets = /<(?:\/?([a-z][a-z\d-]*)(\s(?:"[^"]*"|'[^']*'|[^<>"'])*)?\/?>)?/gi;

/** Leaves only the allowed tags in the HTML of a tree. Comments and scripts disappear, and all other tags become text. */
export function escapeUnknownTags(tree: Tree, text: string, warn: Warn): void {
  const closed = new Set(text.match(/(?<=<\/)\w+/g));
  /** `Set<A>`, `<source>` and `a<b and c>d` are text, although HTML has such elements. */
  const isHtml = (name: string, attributes: string) =>
    schema.tagNames!.includes(name.toLowerCase()) &&
    !(name.length === 1 && /\w/.test(attributes) && !attributes.includes("=")) &&
    (attributes.includes("=") ||
      (closed.has(name) && !isVoid(name)) ||
      /^(?:br|hr|wbr|details)$/i.test(name) ||
      /^(?:center|div|p|li|t[rdh]|d[dt]|tbody|thead)$/.test(name));
  /** These elements would contain the rest of the note. */
  const lacksEnd = (tag: string, name: string) =>
    /^(?:a|audio|iframe|video)$/i.test(name) &&
    (/["'\s]\/>$/.test(tag) || (/\ssrc=/.test(tag) && !closed.has(name)));

  visit(tree, (node, _, parent) => {
    if (node.type === "text" && node.value.includes("<!--"))
      warn(node, "the page shows this comment", "Begin `<!--` on a line of its own, and end it with `-->`.");
    if (node.type !== "html") return;
    const isBlock = /^(?:root|blockquote|listItem|footnoteDefinition)$/.test(parent!.type);
    node.value = node.value
      .replace(comments, (comment) => {
        if (!comment.endsWith("-->")) warn(node, "this comment is never closed", "End it with `-->`.");
        return lineBreaksOf(comment);
      })
      .replace(active, (element) => {
        if (!isBlock) return element;
        const hint = "Remove it. For a drawing, save it as a file and write `![What it shows](drawing.svg)`.";
        warn(node, `the page leaves out \`${/<\w+/.exec(element)![0]}>\``, hint);
        return lineBreaksOf(element);
      })
      .replace(brackets, (tag, name = "", attributes = "") => {
        if (wrappers.test(name) && closed.has(name)) return tag;
        if (isHtml(name, attributes)) return lacksEnd(tag, name) ? tag.replace(/\/?>$/, `></${name}>`) : tag;
        if (allElements.includes(name) && attributes.includes("="))
          warn(
            node,
            `Markdown shows \`<${name}>\` and its content as text`,
            "Make this lesson an .mdx file.",
          );
        return tag.replaceAll("<", "&lt;");
      });
  });
}

/** Replaces a text without moving the lines after it. */
export const lineBreaksOf = (text: string): string => text.replace(/[^\n]/g, "");

export function beginsLine(text: string, at: number): boolean {
  const blanks = /(?<=^[ \t]*)/my;
  blanks.lastIndex = at;
  return blanks.test(text);
}

export function endsLine(text: string, at: number): boolean {
  const blanks = /[ \t]*$/my;
  blanks.lastIndex = at;
  return blanks.test(text);
}
