/** Converts a paragraph, a heading or a table, and restores its placeholders. */
import { citationAdvice } from "./citations.ts";
import type { Context } from "./context.ts";
import { labelLink, link, newAddress, picture, wikiLink } from "./links.ts";
import { anchor, attribute, capitalize } from "./markdown.ts";
import { blockPlaceholder } from "./placeholders.ts";
import { convertTags } from "./tags.ts";
import { doubtIfHiding, doubtPart, isHidden } from "./visibility.ts";

const label = String.raw`\[((?:[^[\]]|\[[^[\]]{0,500}\]){0,1000})\]`;
const target = String.raw`\(\s*(?!\s)(<[^<>\n]*>|(?:[^()\n]|\([^()\n]*\))*?(?<!\s)|)(\s+(?:"[^"]*"|'[^']*'))?\s*\)`;
const attributeList = String.raw`\{:? *(?:(?:[.#][\p{L}\d_][\p{L}\d_:.-]*|[\w-]+ ?= ?(?:"[^"\n]*"|'[^'\n]*'|[^\s"'{}]+)|-)(?:[ ,;]+|(?=\})))+\}`;
const pictures = new RegExp(`!${label}${target}(?: ?(${attributeList}))?`, "gu");
const links = new RegExp(`${label}${target}(${attributeList})?`, "gu");
const spans = new RegExp(`${label}(${attributeList})`, "gu");
const withAttributes = new RegExp(`!?${label}(?:${target})?(${attributeList})`, "gu");
const attributeLists = new RegExp(
  String.raw`(?:\n *| ?)(?<!\{)(?=\{:[^:]|\{ ?[.#]\p{L}|\{-\})${attributeList}`,
  "gu",
);

export function convertInline(text: string, context: Context): string {
  const converted = [withoutHidden, convertTags, convertLinks, convertMarks].reduce(
    (rest, convert) => convert(rest, context),
    text,
  );
  for (const [pattern, message] of leftovers)
    for (const [source] of converted.matchAll(pattern)) context.report(source, message);
  for (const [source, name = ""] of converted.matchAll(unknownTag)) doubtIfHiding(name, source, context);
  const parts = separateHtml(converted, context).split(blockPlaceholder);
  const lines = parts.length === 1 ? parts : parts.map((part) => part.trim()).filter(Boolean);
  // A tag alone on the first line would turn the whole paragraph into HTML.
  return lines
    .map((line) => context.placeholders.restore(line).replace(/^(<img [^>]*>) *\n/, "$1 "))
    .join("\n");
}

/** This comes first, so that hidden parts bring no files along. An unused link definition is a common form of comment. */
function withoutHidden(text: string, context: Context): string {
  const leftOut = (source: string) => {
    context.leaveOut(source);
    return "";
  };
  return text
    .replace(/^ *\[(?:\/\/|comment)\]: *(?:#|<>) +["'(].*["')] *$/gm, leftOut)
    .replace(withAttributes, (source, ...groups: string[]) =>
      isHidden(groups[3]!, context) ? leftOut(source) : source,
    )
    .replace(pictures, (source, words: string, address: string) =>
      isDecoration(words, address) ? "" : source,
    );
}

/** A faint background of a slide, or the second of two pictures that differ only in their colors. */
const isDecoration = (words: string, address: string) =>
  /^bg\b.*\b(?:opacity|blur|brightness)\b/.test(words) || /#(?:only-dark|gh-dark-mode-only)>?$/.test(address);

/** Other tools read Markdown right beside HTML. GitHub needs an empty line between them. */
function separateHtml(text: string, { page }: Context): string {
  if (page.tool === null) return text;
  return text
    .replace(
      /(<\/(?:iframe|figure|summary|details|div|center)>|^<(?:div|center)\b[^<>]*>) *\n *(?=[^\s<])/gm,
      "$1\n\n",
    )
    .replace(
      /(<figcaption[^<>]*>)([^<>]*\uFDD0[^<>]*)(?=<\/figcaption>)/g,
      (_, tag: string, words: string) => `${tag}\n\n${words.trim()}\n\n`,
    );
}

/** A shortcode of Hugo or Quarto, a tag of Liquid, a condition of Go's templates or of Vue, or a custom element. */
const unknownTag =
  /(?:\{\{[<%#]|\{%-?|\{\{-?(?= *if )|<(?=[a-z]+-[a-z-]+[\s>]|(?:solution|answer|private|secret)>)|\sv-(?=if=)) *([\w-]+)/g;

const leftovers = [
  [
    /\[\[\p{L}[^[\],\n]{2,200}\]\](?![([])/gu,
    "no note has this name, so the brackets are shown. Write a link in their place.",
  ],
  [/(?<!\S)%%.*/g, "this text is public. If it is a comment, write <!-- ... -->."],
  [
    /\{%.{0,200}?%\}|\{\{.{1,200}?\}\}|^ *(?::::|-+8<-).*|\{::?[ .\w].{0,200}?\}/gm,
    "this marker is shown as text. Write its result in Markdown.",
  ],
  [
    /^ *\\(?:begin|(?:sub)*section|href|includegraphics)\b.*|\\(?:emph|textbf|cite)\{/gm,
    "this LaTeX is shown as text. Write it in Markdown.",
  ],
  [/^\+(?:[-:]{3,}\+)+(?=\n\|)/g, "this grid is shown as text. Write it as a table or as code."],
  [/\[-?@[\w:-]+[^[\]\n]*\](?![([:])/g, citationAdvice],
] as const;

const idIn = (attributes = "") => {
  const [, id] = /[{: ]#([^\s}]+)/.exec(attributes.replace(/"[^"]*"/g, "")) ?? [];
  return id === undefined ? "" : anchor(id);
};

function convertLinks(text: string, context: Context): string {
  const { placeholders, page } = context;
  const plain = (address: string) => placeholders.restore(address).replace(/^<(.*)>$/, "$1");
  return text
    .replace(/!?\[\[[^[\]\n]{1,500}\]\](?!\((?:https?:|[^\s()]*[./#][^\s()]*\)))/g, (source) =>
      wikiLink(placeholders.restore(source), context),
    )
    .replace(pictures, (_, words: string, address: string, title: string = "", attributes: string = "") => {
      const { description, width } = splitDescription(words, page.tool === "marp");
      const size = width ?? /width *[=:] *["']?([\w.%]+)/.exec(attributes)?.[1];
      const given = { description: attribute(attributes, "fig-alt") ?? description, width: size, title };
      const caption = page.tool === "quarto" && words && text.startsWith("![") ? `<br>${words}` : "";
      return idIn(attributes) + picture({ address: plain(address), ...given }, context) + caption;
    })
    .replace(links, (source, words: string, address: string, title: string = "") => {
      if (/^[^<./#]*\s[^./#]*$/.test(address) && !context.site.find(address, context.file)) return source; // prose
      const labeled =
        page.tool === "myst" || page.tool === "quarto"
          ? labelLink(words, address.replace(/^#/, ""), context)
          : null;
      return labeled ?? (address === "" ? words : link(words, plain(address), context, title));
    })
    .replace(
      /^( *\[(?!\^)[^\]\n]+\]: *)(<[^>\n]+>|[^\s./]*[./]\S*)(?= *$| +["'(])/gm,
      (source, start: string, address: string) => {
        const moved = newAddress(plain(address), context);
        return placeholders.inline(moved === null ? source : start + moved);
      },
    )
    .replace(/<(?:a|img|video|audio|source|iframe|embed|object)\s(?:"[^"]*"|[^"<>]){1,4000}>/gi, (tag) => {
      const moved = tag.replace(
        /(\s(?:src|href|poster|data))\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi,
        (_, name: string, ...values: (string | undefined)[]) => {
          const address = newAddress(plain(values[0] ?? values[1] ?? values[2]!), context);
          return address === null ? "" : `${name}="${address}"`;
        },
      );
      return /^<img(?![^]*\ssrc=)/i.test(moved)
        ? `[${attribute(tag, "alt") || attribute(tag, "src")}]`
        : placeholders.inline(moved);
    })
    .replace(/https?:\/\/[!-;=?-Z_a-z~]+/g, (address) => placeholders.inline(address));
}

const marpOptions =
  /(?<!\S)(?:(?:w|h|width|height|left|right|blur|opacity|brightness|contrast|grayscale|sepia|invert|saturate|hue-rotate|drop-shadow):\S+|bg|[\d.]+%)(?!\S)|(?:(?:^| )(?:left|right|center|fit|contain|cover|auto|vertical|blur|grayscale|sepia|invert))+ *$/g;

/** Obsidian and Marp write the size and the position of a picture into its description. */
function splitDescription(words: string, isMarp: boolean) {
  const size = /(?:^|\\?\|)(\d{2,4})(?:x\d+)?$/.exec(words);
  if (size) return { description: words.slice(0, size.index), width: size[1] };
  if (!isMarp && !/^bg\b|\b(?:w|h|width|height):\d/.test(words))
    return { description: words, width: undefined };
  const strip = (text: string) => text.replace(marpOptions, "").replace(/ +/g, " ").trim();
  return { description: strip(strip(words)), width: /\b(?:w|width):(\w+)/.exec(words)?.[1] };
}

function convertMarks(text: string, context: Context): string {
  const { tool } = context.page;
  const common = text
    .replace(spans, (_, words: string, attributes: string) => idIn(attributes) + words)
    .replace(attributeLists, (attributes) => {
      // It is unclear how much text these attributes apply to.
      if (attributes.includes("{:") && isHidden(attributes, context)) doubtPart(attributes, context);
      return idIn(attributes);
    })
    .replace(/\{::options [^{}]*\}|\{::nomarkdown\}|\{:\/\w*\}|\{:toc\}/g, "")
    .replace(/(<\w[^<>]*?) markdown(?:=["']?(?:1|block)["']?)?((?: [^<>]*)?>)/g, "$1$2\n\n")
    .replace(
      /(?<![\w=])\{?==(?![\s=>])((?:[^=\n]|=(?!=)){1,1000})(?<![\s<])==\}?(?![\w=])/g,
      "<mark>$1</mark>",
    )
    .replace(
      /(?<![\w/])\[?@((?:fig|tbl|sec|eq|lst|thm|lem|cor|prp|def|exm|exr)-[\w-]*\w)\]?/gi,
      (source, name: string) => {
        const found = labelLink("", name, context);
        if (found === null) context.report(source, "no page has this label. Write a link in its place.");
        return found ?? source;
      },
    )
    .replace(new RegExp(String.raw`(?<!\[)\^${label}`, "g"), (source, words: string) =>
      words.includes(" ") || ((tool === "obsidian" || tool === "quarto") && /\p{L}{3}/u.test(words))
        ? context.footnote(words)
        : source,
    );
  if (tool === "obsidian")
    return common.replace(/(?:^| )\^([a-z\d-]+)(?= *$)/gim, (_, id: string) => anchor(id));
  if (tool === "myst")
    return common.replace(/(?<=\uFDD1\d+\uFDD2) *\(([\w:-]+)\) *$/gm, (_, id: string) => anchor(id));
  if (tool !== "mkdocs" && tool !== "quarto") return common;
  return common
    .replace(/^: (?=\S)/, "") // the caption of a table
    .replace(/^\*\[([^\]\n]+)\]:/gm, "- **$1**:")
    .replace(/:(?:material|fontawesome|octicons|simple)-[\w-]+: ?/g, "")
    .replace(/\{\+\+(.{1,500}?)\+\+\}|\^\^([^\s^][^^\n]*)\^\^/g, "<ins>$1$2</ins>")
    .replace(/\{~~(.{1,500}?)~>(.{1,500}?)~~\}/g, "<del>$1</del><ins>$2</ins>")
    .replace(/\{--(.{1,500}?)--\}/g, "<del>$1</del>")
    .replace(/(?<![\w+])\+\+(\w+(?:[+-]\w+)*)\+\+/g, (_, keys: string) =>
      keys.replace(/[^+]+/g, (key) => `<kbd>${capitalize(key)}</kbd>`),
    )
    .replace(/(?<!\[)\^(-?\w+)\^/g, "<sup>$1</sup>")
    .replace(/(?<!~)~(\w+)~(?!~)/g, "<sub>$1</sub>");
}
