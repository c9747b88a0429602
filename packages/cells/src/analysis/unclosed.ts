/** Finds brackets and templates that the author forgot to close. It runs only after a syntax error. */
import type { Position } from "./syntax.ts";
import { closings, measureIndents, type Token, listTokens } from "./tokens.ts";

/** A bracket that is still open, and the bracket that closes it. */
export type OpenBracket = Token & { readonly closing: string };

/** The innermost bracket that is open at the end of a text; null if there is none. */
export const findOpenBracket = (text: string): OpenBracket | null => readBrackets(text).open.at(-1) ?? null;

/** The bracket before this offset that lacks its partner, judging by the indentation; null if no bracket is missing. */
export function findOutdentedBracket(source: string, offset: number): OpenBracket | null {
  if (readBrackets(source).open.length === 0) return null;
  const before = source.slice(0, offset);
  const { open, closedFurtherLeft } = readBrackets(before);
  const innermost = open.at(-1);
  const indents = measureIndents(before);
  const isLeft = innermost && innermost.line < indents.length && indents.at(-1)! <= innermost.indent;
  return closedFurtherLeft ?? (isLeft && innermost.closing !== "}" ? innermost : null);
}

/** `closedFurtherLeft` is the first bracket whose partner begins a line that is indented less than its own. */
function readBrackets(text: string) {
  const open: OpenBracket[] = [];
  let closedFurtherLeft: OpenBracket | null = null;
  for (const token of listTokens(text)) {
    const closing = closings[token.text];
    if (closing !== undefined) open.push({ ...token, closing });
    const closed = /^[)\]}]$/.test(token.text) ? open.pop() : undefined;
    if (closed && token.column === token.indent && token.indent < closed.indent) closedFurtherLeft ??= closed;
  }
  return { open, closedFurtherLeft };
}

/**
 * The beginning of a template that lacks its closing backtick, if that explains an error at this offset. Such a template
 * takes the code up to the next backtick as its text, so the parser fails on a later line.
 */
export function findOpenTemplate(source: string, offset: number): Position | null {
  if ((source.match(/(?<!\\)`/g) ?? []).length % 2 === 0) return null;
  const before = source.slice(0, offset);
  const tokens = listTokens(before);
  const place = tokens.findLastIndex(({ text, line, endLine }) => /template$/i.test(text) && endLine > line);
  if (place === -1 || before.slice(tokens[place]!.end).includes("\n")) return null;
  const { line, column } = tokens[place - 1]!;
  return { line, column: column + 1 };
}
