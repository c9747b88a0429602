/** Decides where an unreadable tag, brace or import was meant to end, and what replaces it. */
import { explainFailure, type Failure } from "../text/syntax-problem.ts";
import { allElements, isHtmlElement, isVoid, selfClosing } from "../text/element-names.ts";
import { lessonMdx } from "../text/tree.ts";
import { blank, filler, type Slip } from "./slip.ts";

/** `written` is the part that shows the mistake, and `text` replaces it or its beginning. */
type Patch = Pick<Slip, "text" | "loses"> & { readonly written: string };

const braces = (depth: number): string =>
  depth === 0 ? "\\{[^{}]*\\}" : `\\{[^{}]*(?:${braces(depth - 1)}[^{}]*)*\\}`;
const balanced = new RegExp(`^${braces(5)}`);
const quotedValue = /=["“„](?:[^"“”\n]|\n(?!\n))*["“”](?=[\s/>])/.source;
const looseTag = new RegExp(
  `^(</?([A-Za-z][\\w-]*(?:\\.\\w+)*))(?:${quotedValue}|${braces(5)}|[^<>\\n]|\\n(?!\\s*[\\n<]|$))*>?`,
);

/** `reason` is that of the parser, which may have failed far behind `start`. */
export function readUnreadable(text: string, start: number, reason: string): Slip {
  const rest = text.slice(start);
  const before = text.slice(text.lastIndexOf("\n", start) + 1, start);
  const isInHeading = /^#+ /.test(before);
  const { written, ...patch } = patchFor(rest, before);
  // The part is explained by itself, so that other mistakes cannot change its message.
  const context = isInHeading ? "# " : "";
  const failure = findFailure(context + written) ?? { reason };
  const { offset, message, hint } = explainFailure(context + written, failure);
  const reports = [{ offset: start + Math.max(0, offset - context.length), message, hint }];
  return { start, end: start + patch.text.length, reports, ...patch };
}

/** Whether a text begins with a brace that nothing closes. The parser would try every later brace of the lesson as its end. */
export const isOpenBrace = (rest: string): boolean => /^\{[^}/"'`]*?\n\n/.test(rest) && !balanced.test(rest);

function findFailure(text: string): Failure | null {
  try {
    lessonMdx.parse(text);
    return null;
  } catch (error) {
    return error as Failure;
  }
}

function patchFor(rest: string, before: string): Patch {
  if (rest.startsWith("{")) return patchBraces(rest, before);
  if (rest.startsWith("<"))
    return patchConflict(rest) ?? patchComment(rest) ?? patchTag(rest, before) ?? patchBracket(rest);
  const written = rest.split(/\n\n+(?=[^\s})\]])/, 1)[0]!;
  return { written, text: blank(written), loses: "module" };
}

function patchBraces(rest: string, before: string): Patch {
  const paragraph = rest.split(/\n\s*\n/, 1)[0]!;
  const isComment = /^\{\s*\/[/*]/.test(rest);
  const closed = balanced.exec(before.trim() === "" ? rest : paragraph)?.[0];
  const written = closed ?? (isComment ? paragraph : "{");
  if (/^#+ /.test(before) && written.startsWith("{#"))
    return { written, text: blank(written), loses: "attributes" };
  return { written, text: written.replace(/[{}<*$`]/g, filler) };
}

/** Keeps the first of Git's two versions. */
function patchConflict(rest: string): Patch | null {
  const [written, mark = "", ours = "", theirs = ""] =
    /^(<{7}.*)(?:([^]*?)(\n[=|]{7}[^]*?\n>{7}.*))?/.exec(rest) ?? [];
  return written === undefined
    ? null
    : { written: mark, text: blank(mark) + ours + blank(theirs), loses: "cell" };
}

function patchComment(rest: string): Patch | null {
  const written = /^<!--(?:(?:(?!<!--)[^])*?-->|.*)/.exec(rest)?.[0];
  if (written === undefined) return null;
  // Spaces would indent the text after it.
  return { written, text: /^.{6,}$/.test(written) ? `{/*${blank(written.slice(6))}*/}` : blank(written) };
}

/** The tag keeps its name, so that its counterpart and its content stay valid. */
function patchTag(rest: string, before: string): Patch | null {
  const [whole = "", head = "", name = ""] = looseTag.exec(rest) ?? [];
  const hasAttribute = /^\s+[\w-]+=/.test(whole.slice(head.length));
  const isTag =
    allElements.includes(name) ||
    head.startsWith("</") ||
    (name !== "" && whole.endsWith(" />")) ||
    (hasAttribute && (isHtmlElement(name) || /^[A-Z]/.test(name) || whole.endsWith(">")));
  if (!isTag) return null;
  // A tag on a line of its own may have a `>` in a value whose quotes are wrong.
  const line = before.trim() === "" ? /^<[^<\n]*>(?= *(?:\n|$))/.exec(rest)?.[0] : undefined;
  const unended = head.startsWith("</") ? head : /^.*(?:\n\s*[\w-]+=.*)*/.exec(whole)![0];
  const written = line ?? (whole.endsWith(">") ? whole : unended);
  const ending = /\/>?$/.test(written) || selfClosing.includes(name) || isVoid(name) ? "/>" : ">";
  const inner = written.slice(head.length, -ending.length);
  const hasRoom =
    written.length >= head.length + ending.length && !written.slice(-ending.length).includes("\n");
  return { written, text: hasRoom ? head + blank(inner) + ending : blank(written), loses: "attributes" };
}

function patchBracket(rest: string): Patch {
  const [written, brackets] = /^(<+)[^\s<{]*/.exec(rest)!;
  const isAddress = /[:@].*>/.test(written);
  return { written, text: filler.repeat(isAddress ? written.indexOf(">") + 1 : brackets!.length) };
}
