/** Finds brackets and templates that the author forgot to close. It runs only after a syntax error. */
import { tokenizer, type Token } from "acorn";
import type { Position } from "./syntax.ts";

/** A bracket that is still open, with its line, and the bracket that closes it. */
export type OpenBracket = { readonly text: string; readonly line: number; readonly closing: string };

export const closings: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "${": "}" };

/** The tokens of a text, up to the first that cannot be read. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  try {
    for (const token of tokenizer(text, { ecmaVersion: "latest", locations: true })) tokens.push(token);
  } catch {
    // Such as an open string, which has its own message.
  }
  return tokens;
}

/** The innermost bracket that is open at the end of a text; null if there is none. */
export const openBracketIn = (text: string): OpenBracket | null => readBrackets(text).open.at(-1) ?? null;

/** The bracket before this offset that lacks its partner, judging by the indentation; null if no bracket is missing. */
export function outdentedBracketIn(source: string, offset: number): OpenBracket | null {
  if (readBrackets(source).open.length === 0) return null;
  const { open, closedFurtherLeft, indents } = readBrackets(source.slice(0, offset));
  const innermost = open.at(-1);
  const line = indents.length;
  const isLeft = innermost && innermost.line < line && indents[line - 1]! <= indents[innermost.line - 1]!;
  return closedFurtherLeft ?? (isLeft && innermost.closing !== "}" ? innermost : null);
}

/** `closedFurtherLeft` is the first bracket whose partner begins a line that is indented less than its own. */
function readBrackets(text: string) {
  const indents = text.split(/\r\n?|[\n\u2028\u2029]/).map((line) => line.search(/\S|$/));
  const open: OpenBracket[] = [];
  let closedFurtherLeft: OpenBracket | null = null;
  for (const { type, loc } of tokensOf(text)) {
    const { line, column } = loc!.start;
    const closing = closings[type.label];
    if (closing !== undefined) open.push({ text: type.label, line, closing });
    const closed = /^[)\]}]$/.test(type.label) ? open.pop() : undefined;
    if (closed && column === indents[line - 1] && column < indents[closed.line - 1]!)
      closedFurtherLeft ??= closed;
  }
  return { open, closedFurtherLeft, indents };
}

/**
 * The beginning of a template that lacks its closing backtick, if that explains an error at this offset. Such a template
 * takes the code up to the next backtick as its text, so the parser fails on a later line.
 */
export function openTemplateIn(source: string, offset: number): Position | null {
  if ((source.match(/(?<!\\)`/g) ?? []).length % 2 === 0) return null;
  const before = source.slice(0, offset);
  const tokens = tokensOf(before);
  const place = tokens.findLastIndex(
    ({ type, loc }) => /template$/i.test(type.label) && loc!.end.line > loc!.start.line,
  );
  if (place === -1 || before.slice(tokens[place]!.end).includes("\n")) return null;
  const { line, column } = tokens[place - 1]!.loc!.start;
  return { line, column: column + 1 };
}
