/** Signs of Markdown that does not mean what its author meant. */
import type { LessonProblem } from "../model/ir.ts";

export type Words = { readonly message: string; readonly hint: string };
type Mark = Words & { readonly pattern: RegExp };

const tagEnd: Words = {
  message: "this is the end of a tag that does not begin",
  hint: "Write `<` before its name.",
};
const backtick: Words = {
  message: "this backtick stays in the text: it does not belong to a pair",
  hint: "Write a second one after the code, or `\\`` for the character.",
};

const dollar: Words = {
  message: "this dollar sign does not belong to a formula",
  hint: "Write a formula between two of them, `$n > 3f$`, or `\\$` for the character.",
};

const outsideFormula: Words = {
  message: "this command works only in a formula",
  hint: "Put it between dollar signs, as in `$\\eqref{name}$`.",
};

/** Whether braces in the same sentence belong to a tag or to code, and only look like code of MDX because of this mistake. */
const bringsBraces = ({ message }: Words): boolean =>
  [tagEnd, backtick, dollar, price, outsideFormula].some((words) => words.message === message);

/** Leaves out the problems of braces and tags that only one of the `others` has exposed, such as a missing backtick. */
export function withoutExposedCode(
  problems: readonly LessonProblem[],
  others: readonly LessonProblem[],
  text: string,
): LessonProblem[] {
  const lines = text.split("\n");
  const sentenceAt = ({ line, column }: LessonProblem) =>
    `${line}:${lines[line - 1]?.slice(0, column).split(/[.?!] \p{Lu}/u).length}`;
  const exposed = new Set(others.filter(bringsBraces).map(sentenceAt));
  return problems.filter((problem) => !exposed.has(sentenceAt(problem)));
}

export const openFormula: Words = {
  message: "this formula is never closed",
  hint: "Write `$$` on a line of its own before the formula and after it.",
};

/** Marks that remain in the text between other elements. A backslash before a character says that the author wants it. */
export const inText: readonly Mark[] = [
  {
    pattern: /(?<![\\\w])\[\[[^\]]+\]\]/,
    message: "this is not a link",
    hint: "Write `[text](/lessons/SLUG/)`.",
  },
  {
    pattern: /(?<!\\)\[\^[^\]\s]+\]/,
    message: "this footnote has no text",
    hint: "Write `[^name]: ...` in a paragraph of its own, or use `<Sidenote>`.",
  },
  {
    pattern: /(?<![\\\w])\[![A-Z]+(?: *#[^\]]*)?\]/,
    message: "this does not begin a box",
    hint: "Begin a quotation with `> [!NOTE]`. The other kinds are TIP, IMPORTANT, WARNING, CAUTION, DEFINITION, THEOREM, LEMMA, PROPOSITION, COROLLARY and PROOF.",
  },
  {
    pattern: /(?<![\\\w\]])\[[^\]]+\]\((?=\S|$)|(?<![\\\w\]])\[[^\]]+\] +\((?:$|https?:|mailto:|[/#.])/,
    message: "this is not a link",
    hint: "Write `[text](address)`, without a space between the brackets or in the address.",
  },
  {
    pattern: /(?<!\\)\([^()]+\)\[(?:$|https?:|[/#])/,
    message: "the brackets of this link are exchanged",
    hint: "Write `[text](address)`.",
  },
  {
    pattern: /(?<![\\\w\]])\[[^\]]+\]\[[^\]]*\]/,
    message: "this link has no address",
    hint: "Write `[text](address)`.",
  },
  {
    pattern: /(?<!\\)\*\*|(?<![\\\w])__(?=\S)|(?<![\\\w*])\*\p{L}[^*]* \*(?!\*)/u,
    message: "these characters stay in the text: they do not belong to a pair",
    hint: "Write `**bold**` or `*emphasized*`, without spaces inside the asterisks; or write `\\*`.",
  },
  {
    pattern: /(?<!\\)~~/,
    message: "these characters stay in the text: they do not belong to a pair",
    hint: "Write `~~text~~`, without spaces inside.",
  },
  {
    pattern: /(?<![\\=])==[^\s=][^=]*==(?!=)/,
    message: "Markdown cannot mark text in this way",
    hint: "Write `<mark>text</mark>`.",
  },
  { pattern: /(?<!\\)\$\$/, ...openFormula },
  {
    pattern: /(?<!\\)\\(?:(?:eq)?ref|label|(?:re)?newcommand)$/,
    ...outsideFormula,
  },
  {
    pattern: /(?<!\\)\](?:\(?(?:\/|#|https?:)[^\s)]*\)|\((?:\/|#|https?:))|\[[^\]\s(]*\((?:\/|#|https?:)/,
    message: "a bracket of this link is missing",
    hint: "Write `[text](address)`.",
  },
  {
    pattern: /(?<![\\\w*])\*(?=\p{L})|(?<![\\*\p{L}])\*$|^\*(?=[^\s*])/u,
    message: "this asterisk stays in the text: it does not belong to a pair",
    hint: "Write `*emphasized*`, or `\\*` for the character.",
  },
  { pattern: /(?<!\\)`/, ...backtick },
  {
    pattern: /(?<![\\\w$])\$(?=[A-Za-z\\(])|(?<=[A-Za-z)}])\$(?=[\s.,;:)]|$)/,
    ...dollar,
  },
  { pattern: /\/>/, ...tagEnd },
];

/** What the first line of a paragraph shows about its author's intention. */
export const atStart: readonly Mark[] = [
  {
    pattern: /^#{1,6}(?=[^\s#\d!])/,
    message: "there is no space after the number sign, so this is not a heading",
    hint: "Write `## Heading`, or `\\#` for the character.",
  },
  {
    pattern: /^\|.*\|\s*$/m,
    message: "this is not a table",
    hint: "Write a second line `| --- | --- |` with as many columns as the first, and a blank line before the table.",
  },
  {
    pattern: /^:::/,
    message: "Markdown has no boxes of this kind",
    hint: "Write `> [!NOTE]`, `<Sidenote>`, `<Question>` or `<Misconception>`.",
  },
  {
    pattern: /^(?:[-+•·–—*](?=[^\s*+-]).*(?:\n|$)){2,}|^[•·]\s/,
    message: "this is not a list",
    hint: "Begin each line with `- `, a hyphen and a space.",
  },
  {
    pattern: /^(?:\d+[.)](?=[^\s\d]).*(?:\n|$)){2,}/,
    message: "this is not a list",
    hint: "Write a space after each number: `1. first`.",
  },
  {
    pattern: /^(?:'''|´´´|‘‘‘|’’’|“““)/,
    message: "these characters do not begin a block of code",
    hint: "Write three backticks: ```` ``` ````.",
  },
  {
    pattern: /^``(?!`)[^`\n]*\n/,
    message: "two backticks do not begin a block of code",
    hint: "Write three.",
  },
  {
    pattern: /^`{3,}(?!\s*\w+\s+cell\s)/,
    message: "a block of code cannot be on one line",
    hint: "Write the code on lines of its own, between two lines that begin with three backticks.",
  },
];

/** The text from one price or name to the next, as in `$5 or $6`, `$5–$10` and `$HOME and $PATH`. */
export const isPrice = (formula: string) => /^\S(?:.*\S)?\s+$|^\d[\d.,]*\s*[-–—/,;:]$/s.test(formula);

export const price: Words = {
  message: "Markdown reads the text between two dollar signs as a formula",
  hint: "Write `\\$` for a dollar sign. In a formula, no space comes before the last one.",
};
