import { adviseOnDuplicateName } from "./duplicate-name.ts";
import { findExtraBracket } from "./extra-bracket.ts";
import { exported, type CellProblem, type Unit } from "./rules.ts";
import { parseProgram, type Position } from "./syntax.ts";
import { findOpenBracket, findOpenTemplate, findOutdentedBracket } from "./unclosed.ts";

type Words = Pick<CellProblem, "message" | "hint">;

const endTemplate = "End the string with a backtick.";

/** By the messages of the parser. */
const hints: readonly (readonly [RegExp, string])[] = [
  [/^Unterminated string/, "End the string with the quotation mark that began it."],
  [/^Unterminated template/, endTemplate],
  [/^Unexpected character '[“”„‘’]'/, "Write straight quotes: \" or '."],
  [/^Unterminated comment/, "Close the comment with */."],
  [/'return' outside of function/, "Write the expression alone on the last line: a cell shows its value."],
];

const tooDeep: CellProblem = {
  line: 1,
  column: 1,
  message: "This code is nested too deeply to be read.",
  hint: "Split it into smaller functions or cells.",
};

/** Converts an error of the parser to a problem, in words for the author of the cell. */
export function describeSyntaxError(error: unknown, source: string, unit: Unit): CellProblem {
  const { loc, pos } = error as { loc?: { line: number; column: number }; pos?: number };
  if (!(error instanceof SyntaxError) || loc === undefined || pos === undefined) return tooDeep;
  if (error.message.startsWith("Not enough stack")) return tooDeep;
  const place = { line: loc.line, column: loc.column + 1 };
  if (/^Export '/.test(error.message)) return { ...place, ...exported[unit] };
  const except = findExceptAfterTry(error, source);
  if (except !== null)
    return {
      ...except,
      message: "TypeScript has no `except`.",
      hint: "Write `try { … } catch (error) { … }`.",
    };
  const template = findOpenTemplate(source, pos);
  if (template !== null) return { ...template, message: "Unterminated template.", hint: endTemplate };
  const extra = findExtraBracket(source);
  if (extra !== null) return extra;
  const words = rewordError(error, source.slice(pos), unit);
  const { message } = words;
  const doubled = /'(.+)' has already been declared/.exec(message)?.[1];
  if (doubled !== undefined) return { ...place, message, hint: adviseOnDuplicateName(source, doubled) };
  if (error.message.startsWith("Unexpected")) {
    // A language hint says what to write instead.
    if (isFString(source, pos)) return { ...place, message: "TypeScript has no f-strings.", hint: null };
    if (followsApostrophe(source, pos))
      return {
        ...place,
        message,
        hint: 'The apostrophe ends the string. Put the text in double quotes: "…".',
      };
    if (lacksComma(source, pos)) return { ...place, message, hint: "A comma is probably missing before it." };
    const missing = findMissingBracket(source, pos);
    // Each later `}` closes the wrong block, so only the indentation tells which one is missing.
    const isCertain = missing !== null && missing.closing !== "}";
    const outdented = isCertain ? null : findOutdentedBracket(source, pos);
    if (outdented !== null) {
      const hint = `Judging by the indentation, the \`${outdented.text}\` on line ${outdented.line} is not closed.`;
      return { ...place, message: missing?.message ?? message, hint };
    }
    if (missing !== null) return { ...place, message: missing.message, hint: missing.hint };
  }
  return { ...place, ...words };
}

const findHint = (message: string) => hints.find(([pattern]) => pattern.test(message))?.[1] ?? null;

/** The parser blames the `try`, when it has just read the word after its block. */
function findExceptAfterTry(
  error: SyntaxError & { readonly raisedAt?: number },
  source: string,
): Position | null {
  if (!error.message.startsWith("Missing catch")) return null;
  const lines = source.slice(0, error.raisedAt).split("\n");
  const column = lines.at(-1)!.search(/\bexcept$/) + 1;
  return column === 0 ? null : { line: lines.length, column };
}

const isFString = (source: string, pos: number) => /\bf["']$/.test(source.slice(0, pos + 1));

/** As in `'it doesn't'`. */
const followsApostrophe = (source: string, pos: number) =>
  /^\p{L}'\p{L}$/u.test(source.slice(Math.max(0, pos - 2), pos + 1));

/** Whether a comma would make the code valid. The spread limits this to arrays, objects and arguments. */
function lacksComma(source: string, pos: number): boolean {
  if (!/^[\w$"'`{]/.test(source.slice(pos))) return false;
  try {
    parseProgram(`${source.slice(0, pos)}, ...[], ${source.slice(pos)}`);
    return true;
  } catch {
    return false;
  }
}

/** The problem if a bracket is not closed where a statement or another bracket ends; null otherwise. */
function findMissingBracket(source: string, pos: number): (Words & { readonly closing: string }) | null {
  const next = /^\s*(\S?)/.exec(source.slice(pos))![1]!;
  const open = findOpenBracket(source.slice(0, pos));
  if (open === null || next === open.closing || !["", ";", ")", "]", "}"].includes(next)) return null;
  const { text, line, closing } = open;
  const isSemicolonInBlock = next === ";" && closing === "}";
  if (isSemicolonInBlock) return null;
  return {
    closing,
    message: `A \`${closing}\` is missing ${next === "" ? "at the end" : `before \`${next}\``}.`,
    hint: `It closes the \`${text}\` on line ${line}.`,
  };
}

function rewordError(error: SyntaxError, rest: string, unit: Unit): Words {
  const message = error.message.replace(/ \(\d+:\d+\)$/, "");
  if (message.startsWith("Shorthand property assignments"))
    return { message: "A field of an object needs `:` instead of `=`.", hint: "Write `{ name: value }`." };
  if (message !== "Unexpected token") return { message: `${message}.`, hint: findHint(message) };
  const token = /^\s*([\w$]+|\S)/.exec(rest)?.[1];
  return token === undefined
    ? {
        message: `The ${unit} ends too early.`,
        hint: "Something is missing at the end, for example a value after `=`.",
      }
    : { message: `Unexpected \`${token}\`.`, hint: null };
}
