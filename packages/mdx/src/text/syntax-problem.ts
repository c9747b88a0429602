/** Says in an author's words why MDX cannot read a text. */
import { mapMarkdown } from "@lightcone/base";
import { allElements, isHtmlElement, isVoid, selfClosing } from "./element-names.ts";
import type { LessonProblem } from "../model/ir.ts";
import { didYouMean, nearest } from "../diagnostics/nearest.ts";
import { locateOffset } from "../diagnostics/problem.ts";

/** An error of the MDX parser. For a tag that is never closed, only the message contains the position: `(8:1-8:7)`. */
export type Failure = { readonly reason: string; readonly line?: number; readonly column?: number };

type Words = Pick<LessonProblem, "message" | "hint">;
type Found = Words & { readonly offset: number; readonly code?: SyntaxCode };

/** The errors that callers treat specially. The first two are tags that are never closed. */
export type SyntaxCode = "missing-end-tag" | "missing-slash" | "bad-comment";

/** The place and the cause of a syntax error in a text. */
export function mdxProblem(
  text: string,
  failure: Failure,
  file: string,
): { problem: LessonProblem; code: SyntaxCode | undefined } {
  const { offset, message, hint, code } = explainFailure(text, failure);
  return { problem: { file, ...locateOffset(text, offset), message, hint }, code };
}

/** The same with an offset. */
export function explainFailure(text: string, { reason, line, column }: Failure): Found {
  const lines = text.split("\n");
  const offsetOf = (line: number, column: number) =>
    lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0) + column - 1;
  const end = offsetOf(line ?? lines.length, column ?? lines.at(-1)!.length + 1);
  const [, tagLine, tagColumn] = / \((\d+):(\d+)-\d+:\d+\)/.exec(reason) ?? [];
  const tag = tagLine === undefined ? end : offsetOf(Number(tagLine), Number(tagColumn));
  return (
    conflict(text, end) ??
    inImport(text, reason, end) ??
    inTags(text, reason, { end, tag }) ??
    inBraces(text, reason, end) ??
    inTag(text, reason, end)
  );
}

/** Git marks two versions of a passage with `<<<<<<<`, `=======` and `>>>>>>>`. */
function conflict(text: string, end: number): Found | null {
  const offset = text.lastIndexOf("\n", end - 1) + 1;
  return text.startsWith("<<<<<<<", offset)
    ? {
        offset,
        message: "Git could not merge two versions of this passage",
        hint: "Keep one of them, and remove the lines `<<<<<<<`, `=======` and `>>>>>>>`.",
      }
    : null;
}

function inImport(text: string, reason: string, end: number): Found | null {
  if (!/import\/exports/.test(reason)) return null;
  const offset = Math.max(...["import ", "export "].map((word) => text.lastIndexOf(`\n${word}`, end) + 1));
  return {
    offset,
    message: `MDX reads a line that begins with \`${text.slice(offset, offset + 6)}\` as code`,
    hint: "Begin the line with another word. To import a module, use a cell.",
  };
}

/** Tags without their counterpart. */
function inTags(text: string, reason: string, { end, tag }: { end: number; tag: number }): Found | null {
  const [, closing, open] =
    /^Unexpected closing tag `<\/(.*?)>`, expected .* for `<(.*?)>`/.exec(reason) ?? [];
  if (closing !== undefined && open !== undefined) return wrongEnd(closing, open, end, tag);
  if (/^Unexpected closing slash/.test(reason)) {
    const offset = text.lastIndexOf("<", end);
    const name = /^<\/\s*([\w.-]*)/.exec(text.slice(offset))?.[1] ?? "";
    return strayEnd(name, offset);
  }
  const [, name, , part] =
    /^Expected (?:a|the) closing tag (?:for )?`<\/?(.*?)>`( .*(?:end of|after the end of) `(\w+)`)?/.exec(
      reason,
    ) ?? [];
  return name === undefined
    ? null
    : unclosed(text, name, part, tag === end ? text.lastIndexOf(`<${name}`, end) : tag);
}

/** The end at `offset` has another name than the tag at `start`. Either may be the misspelled one. */
export function wrongEnd(closing: string, open: string, offset: number, start: number): Found {
  const isKnown = (name: string) => allElements.includes(name) || isHtmlElement(name);
  if (isKnown(closing) && !isKnown(open) && nearest(open, [closing]) !== null)
    return {
      offset: start,
      message: `\`<${open}>\` does not match its end \`</${closing}>\``,
      hint: `Did you mean \`${closing}\`? Write the same name in both tags.`,
    };
  const isMisspelled = closing.toLowerCase() === open.toLowerCase();
  const hint = isMisspelled ? `Write \`</${open}>\`.` : `Write \`</${open}>\` in its place or before it.`;
  return { offset, message: `\`</${closing}>\` does not close \`<${open}>\``, hint };
}

export const strayEnd = (name: string, offset: number): Found => ({
  offset,
  message: `\`</${name}>\` closes nothing`,
  hint: isVoid(name) ? `Write \`<${name} />\`.` : "Remove it, or write the first tag.",
});

/** `part` is the type of the token or the node that ends before the element does. */
export function unclosed(text: string, name: string, part: string | undefined, offset: number): Found {
  const message = `the tag \`<${name}>\` is never closed`;
  if (isVoid(name))
    return { offset, code: "missing-slash", message, hint: `End it with a slash: \`<${name} />\`.` };
  if (!isHtmlElement(name) && !allElements.includes(name)) {
    const meant = didYouMean(name, allElements);
    const isElement = meant !== "" || text.includes(`</${name}>`, offset);
    return isElement
      ? {
          offset,
          message: `there is no element \`${name}\``,
          hint: `${meant}If this is text, write \`\\<\` for the angle bracket.`,
        }
      : { offset, ...asTag(`<${name}`) };
  }
  if (selfClosing.includes(name))
    return { offset, code: "missing-slash", message, hint: "End the tag with `/>`." };
  if (part === undefined || !text.includes(`</${name}>`, offset))
    return { offset, code: "missing-end-tag", message, hint: `Write \`</${name}>\` after its content.` };
  return {
    offset,
    message: `\`<${name}>\` begins inside ${parts[part] ?? "a part of the text"} and ends outside`,
    hint: /^(?:emphasis|strong|delete|link)$/.test(part)
      ? `Put both tags inside it, or both outside.`
      : "Keep everything between the two tags in one paragraph, or put each tag on a line of its own, with blank lines around it.",
  };
}

const parts: Readonly<Record<string, string>> = {
  paragraph: "a paragraph",
  emphasis: "emphasized text",
  strong: "bold text",
  delete: "struck text",
  link: "a link",
  listItem: "an item of a list",
  blockQuote: "a quotation",
  blockquote: "a quotation",
  heading: "a heading",
  tableCell: "a cell of a table",
  atxHeading: "a heading",
  tableData: "a cell of a table",
  tableHeader: "a cell of a table",
};

/** Braces that contain no code, or are never closed. */
function inBraces(text: string, reason: string, end: number): Found | null {
  if (!/expression/.test(reason)) return null;
  const offset = openBrace(text, end);
  const attribute = /([\w-]+)=$/.exec(text.slice(0, offset))?.[1];
  const isOpen = /end of file/.test(reason);
  if (attribute !== undefined && text.lastIndexOf("<", offset) > text.lastIndexOf("\n\n", offset)) {
    const message = `the braces after \`${attribute}=\` contain no value that MDX can read`;
    const hint = `Write one number, text in quotes, \`true\`, \`false\` or a list, and close the brace: \`${attribute}={1}\`.`;
    return { offset, message, hint };
  }
  const id = /^\{#([\w-]+)\}/.exec(text.slice(offset))?.[1];
  if (id !== undefined && /(?:^|\n)#+ [^\n]*$/.test(text.slice(0, offset)))
    return {
      offset,
      message: "a heading cannot choose its anchor",
      hint: `Remove \`{#${id}}\`: the anchor consists of the words of the heading.`,
    };
  if (/^\{\s*(?:\/[/*]|%|<!--)/.test(text.slice(offset)))
    return {
      offset,
      code: "bad-comment",
      message: "this comment does not end",
      hint: "Write `{/* ... */}`.",
    };
  const message = isOpen
    ? "MDX reads text after `{` as code, and this brace is never closed"
    : "MDX reads text in braces as code, and this is not code";
  return { offset, message, hint: "Write `\\{` for a brace in the text, or put the text in backticks." };
}

/** The brace before `end` that is not closed before it. Braces in code, in formulas and after a backslash do not count. */
function openBrace(text: string, end: number): number {
  const quiet = /`[^`\n]+`|\$\$[^]*?\$\$|\$[^$\n]+\$|\\\([^()\n]*\\\)|\\[{}]/g;
  const blank = (hidden: string) => " ".repeat(hidden.length);
  const visible = mapMarkdown(text.slice(0, end), { block: blank }).replace(quiet, blank);
  const open: number[] = [];
  for (const { 0: brace, index } of visible.matchAll(/[{}]/g)) {
    if (brace === "{") open.push(index);
    else open.pop();
  }
  const block = visible.lastIndexOf("\n\n");
  return open.find((index) => index > block) ?? open.at(-1) ?? visible.lastIndexOf("{");
}

/** Mistakes between `<` and `>`, and angle brackets that begin no tag. */
function inTag(text: string, reason: string, end: number): Found {
  const offset = text.lastIndexOf("<", Math.max(0, end - 1));
  const rest = text.slice(offset);
  const word = /^<[^\s]*/.exec(rest)?.[0] ?? "<";
  if (/^<!--/.test(rest)) {
    const comment = /^<!--\s*([^]*?)\s*-->/.exec(rest)?.[1] ?? "...";
    const short = comment.length > 40 || comment.includes("\n") ? "..." : comment;
    return {
      offset,
      code: "bad-comment",
      message: "MDX has no HTML comments",
      hint: `Write \`{/* ${short} */}\`.`,
    };
  }
  const address = /^<((?:https?:\/\/|mailto:|www\.)[^\s>]*|[^\s<>@]+@[^\s<>@]+)>?/.exec(rest)?.[1];
  if (address !== undefined)
    return {
      offset,
      message: "MDX has no addresses in angle brackets",
      hint: `Write \`[text](${address.includes("@") && !/^mailto:/.test(address) ? "mailto:" : ""}${address})\`.`,
    };
  const attribute = /([\w-]+)\s*=\s*$/.exec(text.slice(0, end))?.[1];
  // `a <b` is more probably a comparison than bold text.
  const isKnown =
    allElements.includes(nameIn(rest)) || (isHtmlElement(nameIn(rest)) && !/ in name/.test(reason));
  if (attribute !== undefined && /attribute value/.test(reason)) {
    const value = /^[^\s>]*?(?=\s|\/?>|$)/.exec(text.slice(end))?.[0] ?? "";
    if (/^[“”„«‘’]/.test(value)) {
      const message = `the quotes around the value of \`${attribute}\` are typographic`;
      return { offset: end, message, hint: `Write straight quotes: \`${attribute}="..."\`.` };
    }
    const written = /^-?\d+(?:\.\d+)?$|^(?:true|false)$/.test(value) ? `{${value}}` : `"${value}"`;
    const message = `the value of \`${attribute}\` has no quotes`;
    return { offset: end, message, hint: `Write \`${attribute}=${written}\`.` };
  }
  const quote = /end of file in attribute value/.test(reason) ? openQuote(rest) : null;
  if (quote !== null) {
    const message = `the value of \`${quote.attribute}\` has no closing quote`;
    return { offset: offset + quote.place, message, hint: 'Write `"` at its end.' };
  }
  const colon = /\s([\w-]+):\s*$/.exec(text.slice(offset, end))?.[1];
  if (isKnown && colon !== undefined)
    return {
      offset: end,
      message: `a colon follows the attribute \`${colon}\``,
      hint: `Write \`${colon}="..."\`.`,
    };
  const inner = /([\w-]+)="[^"]*"[^"=]*$/.exec(text.slice(offset, end))?.[1];
  if (isKnown && inner !== undefined && /^["“”]/.test(text.slice(end))) {
    const message = `the value of \`${inner}\` ends at the quote inside it`;
    return { offset: end, message, hint: "Write the quotes inside a value as “ and ”." };
  }
  if (isKnown && /end of file/.test(reason))
    return { offset, message: `the tag \`${word}\` does not end`, hint: "Write `>` or `/>` at its end." };
  if (isKnown)
    return {
      offset: end,
      message: `\`${text.slice(end, end + 1)}\` cannot be inside the tag \`${word}\``,
      hint: 'Write its attributes as `name="text"` or `name={1}`, with spaces between them.',
    };
  return { offset, ...asTag(word) };
}

/** Whether a problem is a tag without its end. A block of code that is never closed hides the end, too. */
export const isOpenTag = (code: SyntaxCode | undefined) =>
  code === "missing-end-tag" || code === "missing-slash";

const nameIn = (tag: string) => /^<\/?([\w.-]*)/.exec(tag)?.[1] ?? "";

/** The quote that opens the last value of a tag, which never ends. */
function openQuote(tag: string): { attribute: string; place: number } | null {
  const open = /^<[\w.-]+(?:\s+[\w-]+(?:=(?:"[^"]*"|'[^']*'|\{[^}]*\}))?)*\s+([\w-]+)=(?=["'])/.exec(tag);
  return open && { attribute: open[1]!, place: open[0].length };
}

/** The words for an angle bracket in the prose. */
function asTag(word: string): Words {
  const shown = word.length > 12 || word.includes("`") ? "<" : word.replace(/[^\w>]+$/, "") || "<";
  const message = `MDX reads \`${shown}\` as the beginning of a tag`;
  return { message, hint: `Write \`\\${shown}\`, or put the text in backticks.` };
}
