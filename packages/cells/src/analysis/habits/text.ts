/** Habits that a syntax tree does not show, because they are syntax errors or comments. */
import { parseProgram } from "../syntax.ts";
import type { LanguageHint } from "./hints.ts";

const parenthesesAndBraces = "Put a condition in parentheses and a block in braces";

const syntax: readonly (readonly [RegExp, string])[] = [
  [/\bor\b/, "Write `||` instead of `or`."],
  [/\band\b/, "Write `&&` instead of `and`."],
  [/\bnot in\b/, "Write `!list.includes(item)` instead of `not in`."],
  [/(?<!\bis )\bnot (?!in\b|[\w.]+ ?(?:[:)]|$))/, "Write `!` instead of `not`."],
  [
    /(?<!\bis )\bnot (?!in\b)[\w.]+ ?(?:[:)]|$)/,
    "Write `!` instead of `not`. To ask whether an array is empty, write `list.length === 0`.",
  ],
  [
    /\bis (not|None|null|True|False)\b/,
    "Write `===` instead of `is`, `!==` instead of `is not`, and `null` instead of `None`.",
  ],
  [/\belif\b/, "Write `else if (condition)` instead of `elif`."],
  [/\bdef \w/, "Define a function with `function name(a, b) { … }`."],
  [/\blambda\b|(?<!-)->/, "Write a short function as `(a, b) => result`."],
  [/^[\s}]*(else )?if( [^(]|\b.*:\s*$| ?\([^?]*\):)/, `${parenthesesAndBraces}: \`if (condition) { … }\`.`],
  [/^[\s}]*else\s*:/, "Put a block in braces: `else { … }`."],
  [/^\s*while[ (]+[Tt]rue[ )]*:/, "Write an endless loop as `while (true) { … }`."],
  [
    /^\s*while(?![ (]+[Tt]rue[ )]*:)( [^(]|\b.*:\s*$)/,
    `${parenthesesAndBraces}: \`while (condition) { … }\`.`,
  ],
  [/^\s*for \w+ (in|of) range\b/, "Write a counting loop as `for (let i = 0; i < count; i++) { … }`."],
  [/^[\s}]*(try\s*|except\b.*):/, "Write `try { … } catch (error) { … }` instead of `try:` and `except:`."],
  [/(?<!\.)\bcatch( ?:| \w| ?\(\w+ \w)/, "Write `catch (error) { … }`, which catches every kind of error."],
  [
    /^\s*for (?!await\b)\w.* (in|of) (?!range\b)|^\s*for ?\(.* (in|of) .*\):\s*$|\bfor ?\([\w<>]+ \w+ ?:[^=]*$/,
    "Write a loop over items as `for (const item of list) { … }`.",
  ],
  [
    /\S for \w[\w, ]* in /,
    "There are no comprehensions. Write `list.filter((item) => condition).map((item) => result)`, or use `every` or `some`.",
  ],
  [/[\w)\]"] if [^;{]* else /, "Write `condition ? a : b` instead of `a if condition else b`."],
  [/[\w)\]]\[[^[\]?{]*:[^[\]]*\]/, "Write `list.slice(from, to)` instead of `list[from:to]`."],
  [/\bf"/, "Put values into text with a template literal: backticks around the text, and `${value}` in it."],
  [/\bdel \w/, "To leave out a key, write `const { [key]: removed, ...rest } = record` instead of `del`."],
  [/\braise \w/, 'Write `throw new Error("message")` instead of `raise`.'],
  [
    /\b(int|long|double|boolean|String|(List|Map|Set)<[^>]*>)(\[\])? \w+ ?[=;,()]/,
    "A type follows its name: `let count: number = 0`, or `function f(name: string): boolean`.",
  ],
  [/#/, "Begin a comment with `//` instead of `#`."],
  [/^\s*(import [\w.]+;?\s*$|from [\w.]+ import )/, "Python's modules do not exist here. Delete this line."],
  [
    /[“”„‘’]/,
    'These quotation marks are curly. Write straight ones, as in `"text"`. On a phone, hold the key to choose them.',
  ],
  [/=<(?!\w+>)|≤/, "For “at most”, write `<=`."],
  [/≥/, "For “at least”, write `>=`."],
  [/<>|≠/, "For “not equal”, write `!==`."],
  [/×|\b\d+( x \w|[a-z]{2,}[A-Z])/, "To multiply, write `*`, as in `2 * x`."],
  [/^\s*‴/, "Begin a comment with `//` instead of three quotation marks."],
  [/[−–—]/, "This dash is not a minus sign. Write `-`."],
  [
    /^[\s}]*(If|Else|While|For|Try|Catch|Return|Const|Let|Await|Throw)\b/,
    "Begin this keyword with a small letter.",
  ],
];

/** Texts in curly quotes and those without an end count too, so that their words are not taken for code. */
const literalForms = [
  /"""[^]*?"""/,
  /\/\/.*/,
  /[“„‘][^“”‘’"\n]*[“”’]/,
  /\/\*[^]*?(?:\*\/|$)/,
  /"(?:\\.|[^"\\\n])*"/,
  /'(?:\\.|[^'\\\n])*'/,
  /["'][^“”‘’\n]*/,
  /`(?:\\[^]|[^`\\])*(?:`|$)/,
];
const literals = new RegExp(literalForms.map(({ source }) => source).join("|"), "g");

/** As in `'Ann's book'`: the text ends early, so its other words look like code. */
const quoteInText = /"\w/;

/** Longer lines are data, and the patterns would take long on them. */
const longestLine = 500;

export function findHintsInText(source: string): LanguageHint[] {
  const masked = source.replace(literals, maskLiteral);
  const errorLine = findErrorLine(source);
  const hasClass = /\bclass\b/.test(masked);
  const lines = masked.split("\n");
  return lines.flatMap((text, index) => {
    if (text.length > longestLine) return [];
    const [code = "", comment = ""] = text.split("//");
    const line = index + 1;
    const searched = stripHashComment(code, hasClass);
    const applicable = line === errorLine && !quoteInText.test(searched) ? syntax : [];
    const hints = applicable.flatMap(([pattern, message]) => {
      const column = searched.search(pattern) + 1;
      return column === 0 ? [] : [{ line, column, message, isCertain: true }];
    });
    if (errorLine !== null && errorLine >= line && hasColonForBody(code, lines[line] ?? ""))
      hints.push({ line, column: code.trimEnd().length, message: bodyInBraces, isCertain: true });
    const message =
      "`//` begins a comment, so the rest of this line is ignored. For integer division, write `Math.floor(a / b)`.";
    if (isDivision(code.trim(), comment.trim()))
      hints.push({ line, column: code.length + 1, message, isCertain: errorLine !== null });
    return hints;
  });
}

const bodyInBraces = "Put the body of a function in braces, without a colon: `function name(a, b) { … }`.";

/** The parser reads what follows such a colon as a type, and so fails on a later line. A long union does begin there. */
const hasColonForBody = (code: string, nextLine: string): boolean =>
  /^\s*(async )?function\b.*\):\s*$/.test(code) && !/^\s*[|]/.test(nextLine);

function maskLiteral(literal: string): string {
  if (literal.startsWith("//")) return literal;
  if (literal.startsWith('"""')) return literal.replace(/[^\n]/g, "‴");
  if (literal.startsWith("/*")) return literal.replace(/[^\n]/g, " ");
  return literal.replace(/[^\n]/g, /^["'`]/.test(literal) ? '"' : "“");
}

/** Keeps only the `#` of a comment. In a class, `#name` is a private field. */
const stripHashComment = (code: string, hasClass: boolean): string =>
  (hasClass ? code.replaceAll(/#(?=\w)/g, "_") : code).replace(/#.*/, "#");

/** A comment such as `majority(3) // 2` only notes a result. A division goes on like code, or halves a variable. */
function isDivision(code: string, comment: string): boolean {
  if (!/[\w)\]]$/.test(code)) return false;
  if (/^[\w.]+( ?[+*-] ?[\w.]+)* ?(;$|[)\]]|\?.*:|[<>]=?.*;$)/.test(comment)) return true;
  return (
    /^[23]( ?[+-] ?1)?,?$/.test(comment) &&
    /\breturn\b|[=<>]/.test(code) &&
    /[a-z]$|(?<!\w)\([^()]*\)$|\blen\(\w+\)$/i.test(code)
  );
}

function findErrorLine(source: string): number | null {
  try {
    parseProgram(source);
    return null;
  } catch (error) {
    return (error as { loc?: { line: number } }).loc?.line ?? null;
  }
}
