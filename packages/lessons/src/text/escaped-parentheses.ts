/** Some tools export every parenthesis as `\(` or `\)`. A single pair may not reveal that, so the whole file decides. */
import type { Notation } from "./ir.ts";

export type Parentheses = Notation["parentheses"];

/** The text between `\(` and `\)`, and the character before them. */
export type Pair = { readonly content: string; readonly before: string };

/** A command or a group, but not a path such as `C:\temp`. */
export const hasTexCommand = (text: string): boolean => /(?<!\\|^[A-Z]:)(?:\\[a-zA-Z]|[_^]\{)/.test(text);

function isProse({ content, before }: Pair): boolean {
  const beginsWithWords = /^\p{L}{2,}\s\p{L}{2}/u.test(content);
  if (beginsWithWords || hasTexCommand(content)) return beginsWithWords;
  const hasOnlyWords = /^[\p{L}\d\s.,'’-]+$/u.test(content) && /\p{L}{3}|\d\p{Lu}{2}/u.test(content);
  const continuesWord = /[a-z]/i.test(before) && /^[a-z\d]/i.test(content); // as in node(s)
  return hasOnlyWords || continuesWord;
}

/** A name such as `\(GST\)` looks like prose, so a file with as many pairs around TeX commands keeps its formulas. */
export function meaningOf(pairs: readonly Pair[]): Parentheses {
  const prose = pairs.filter(isProse);
  if (prose.length === 0) return undefined;
  const formulas = pairs.filter((pair) => !isProse(pair) && hasTexCommand(pair.content));
  return prose.length > formulas.length ? "text" : "formulas";
}

/** The meaning that the parser was given with a file, or has noted in a tree. */
export const parenthesesOf = ({ data }: { readonly data?: object | undefined }): Parentheses =>
  (data as Pick<Notation, "parentheses"> | undefined)?.parentheses;
