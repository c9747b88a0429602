/** Compares code without its comments and its layout. */
import { type Node, parseProgram } from "./syntax.ts";
import { readTokens } from "./tokens.ts";

/**
 * A text that is equal for two sources if they differ only in comments and layout. It is empty if there is no code.
 *
 * The parser decides which tokens are layout: a formatter adds semicolons and parentheses, but those in `if (a); b()` and
 * `(a + b) * c` change the program. Code that does not parse is compared token by token.
 */
export function normalizeSource(source: string): string {
  try {
    const statements = JSON.stringify(parseProgram(source)["body"], omitLayout);
    return statements === "[]" ? "" : statements;
  } catch {
    return JSON.stringify(readTokenTexts(source.replace(/\r\n?/g, "\n")));
  }
}

/** Whether two sources differ at most in comments and layout. */
export const isSameProgram = (one: string, other: string): boolean =>
  one === other || normalizeSource(one) === normalizeSource(other);

/** The parser notes parentheses and trailing commas in `extra`. */
const layoutFields = new Set(["start", "end", "loc", "raw", "extra"]);

function omitLayout(field: string, value: unknown): unknown {
  if (layoutFields.has(field)) return undefined;
  if (typeof value === "bigint") return String(value);
  if (!Array.isArray(value)) return value;
  return value.filter((node: Node | null) => node?.type !== "EmptyStatement");
}

/** The text after the last readable token counts as one more. */
function readTokenTexts(source: string): string[] {
  const { tokens, unread } = readTokens(source);
  const texts = tokens
    .filter(({ text }) => text !== ";")
    .map(({ text, offset, end }) =>
      text === "string" ? `"${source.slice(offset + 1, end - 1)}"` : source.slice(offset, end),
    );
  return [...texts, unread.trim()];
}
