/** Reads the tokens of code, even if it has a syntax error. */
import { tokenizer } from "acorn";

export type Token = {
  /** A bracket or an operator itself, or a kind such as `name`. */
  readonly text: string;
  readonly offset: number;
  readonly end: number;
  readonly line: number;
  readonly endLine: number;
  /** It counts from 0. */
  readonly column: number;
  /** The indentation of its line. */
  readonly indent: number;
};

/** The bracket that closes each opening one. */
export const closings: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "${": "}" };

export const measureIndents = (source: string): number[] =>
  source.split(/\r\n?|[\n\u2028\u2029]/).map((line) => line.search(/\S|$/));

/** The tokens of a text, up to the first that cannot be read. */
export const listTokens = (source: string): Token[] => readTokens(source).tokens;

/** If a token cannot be read, such as an open string, `unread` is the text after the one before it. */
export function readTokens(source: string): { readonly tokens: Token[]; readonly unread: string } {
  const indents = measureIndents(source);
  const tokens: Token[] = [];
  try {
    for (const { type, start, end, loc } of tokenizer(source, { ecmaVersion: "latest", locations: true })) {
      const { line, column } = loc!.start;
      const indent = indents[line - 1]!;
      tokens.push({ text: type.label, offset: start, end, line, endLine: loc!.end.line, column, indent });
    }
  } catch {
    return { tokens, unread: source.slice(tokens.at(-1)?.end ?? 0) };
  }
  return { tokens, unread: "" };
}
