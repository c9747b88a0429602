/** Some tools export every parenthesis as `\(` or `\)`. A single pair may not reveal that, so the whole file decides. */
import { asWarning } from "../diagnostics/problem.ts";
import type { LessonProblem, Notation, Position } from "../model/ir.ts";

export type Parentheses = Notation["parentheses"];

/** The text between `\(` and `\)`. */
export type Pair = {
  readonly content: string;
  /** The character before the pair. */
  readonly before: string;
  readonly start: Position;
  /** Whether the pair is a formula if it is judged by itself. */
  readonly looksLikeFormula: boolean;
};

/** The result of a file's vote. The parser notes it in the `data` of the tree. */
export type Vote = {
  readonly parentheses: Parentheses;
  /** Whether formulas have won without enough TeX commands to prove it. */
  readonly isGuess?: boolean;
  /** In a file with both kinds of pairs, the first pair of the kind that has lost. */
  readonly loser?: Position | undefined;
};

/** A command or a group, but not a path such as `C:\temp`. */
export const hasTexCommand = (text: string): boolean => /(?<!\\|^[A-Z]:)(?:\\[a-zA-Z]|[_^]\{)/.test(text);

function isProse({ content, before }: Pair): boolean {
  const beginsWithWords = /^\p{L}{2,}\s\p{L}{2}/u.test(content);
  if (beginsWithWords || hasTexCommand(content)) return beginsWithWords;
  const hasOnlyWords = /^[\p{L}\d\s.,'’-]+$/u.test(content) && /\p{L}{3}|\d\p{Lu}{2}/u.test(content);
  const continuesWord = /[a-z]/i.test(before) && /^[a-z\d]/i.test(content); // as in node(s)
  return hasOnlyWords || continuesWord;
}

/** A name such as `GST` may be an abbreviation in parentheses, or a formula. */
const isName = ({ content }: Pair): boolean => /\p{Lu}{2}/u.test(content) && !/\p{Ll}{2}/u.test(content);

/** It has an operand on each side, unlike in `C++` and `>50`. */
const operator = /[\p{L}\d)\]}|'] ?[=<>+^_]=? ?[\p{L}\d({|-]/u;

/** A single letter. Those from a to e and i also label the items of a list, and s is also a unit. */
const variable = /^[A-Z]$|(?<!\p{L})[f-hj-rt-z\p{Script=Greek}](?!\p{L})/u;

const isFormula = (pair: Pair): boolean =>
  pair.looksLikeFormula &&
  !isProse(pair) &&
  (hasTexCommand(pair.content) || operator.test(pair.content) || variable.test(pair.content));

/** `displayed` is the number of formulas between `\[` and `\]`. */
export function voteOn(pairs: readonly Pair[], displayed: number): Vote {
  const prose = pairs.filter(isProse);
  if (prose.length === 0) return { parentheses: undefined };
  const commands = pairs.filter((pair) => !isProse(pair) && hasTexCommand(pair.content)).length;
  const formulas = pairs.filter(isFormula);
  const words = prose.filter((pair) => !isName(pair)).length;
  // The tools that escape parentheses write no TeX, so the names in a file with TeX are not theirs.
  const names =
    commands + displayed > 0 ? 0 : new Set(prose.filter(isName).map(({ content }) => content)).size;
  const forFormulas = formulas.length + displayed;
  const isProven = commands >= prose.length;
  if (isProven || (forFormulas > words && forFormulas >= words + names))
    return { parentheses: "formulas", isGuess: !isProven, loser: prose[0]!.start };
  // If only names speak for text, even `\(a\)` may have been a formula.
  const lost = formulas[0] ?? pairs.find((pair) => words === 0 && pair.looksLikeFormula);
  return { parentheses: "text", loser: lost?.start };
}

type HasData = { readonly data?: object | undefined };

/** The meaning that the parser was given with a file, or has noted in a tree. */
export const parenthesesOf = ({ data }: HasData): Parentheses => (data as Vote | undefined)?.parentheses;

const readings = {
  formulas:
    "the page typesets only the formulas, and shows this pair and others like it as text in parentheses",
  text: "the page shows all of them as text in parentheses",
};

/** Says how a file with both kinds of pairs is read. `tree` is the result of the parser. */
export function mixedParenthesesWarnings({ data }: HasData, file: string): LessonProblem[] {
  const { parentheses, loser } = (data ?? {}) as Vote;
  if (parentheses === undefined || loser === undefined) return [];
  const message = `some pairs \`\\(...\\)\` in this text look like formulas and others like plain words, so ${readings[parentheses]}`;
  const hint = "Write formulas as `$...$`, and parentheses around words without backslashes.";
  return [asWarning({ file, line: loser.line, column: loser.column, message, hint })];
}

/** Marks a formula that only a guess has made one. It becomes text again if it is not valid TeX. */
export const markAsGuess = (formula: object): void => void Object.assign(formula, { isGuess: true });

export const isGuess = (formula: object): boolean => "isGuess" in formula;

/** Turns such a formula into the text that Markdown makes of its pair. */
export function showAsText(formula: { readonly value: string }): void {
  const value = `(${formula.value.replace(/\\([!-/:-@[-`{-~])/g, "$1")})`;
  Object.assign(formula, { type: "text", value, data: undefined });
}
