/**
 * Finds an extra closing bracket. The parser pairs it with the bracket around it, and fails only later: at the next
 * `return`, or at the last line. This runs only after a syntax error.
 */
import type { CellProblem } from "./rules.ts";
import { parseProgram } from "./syntax.ts";
import { closings, type Token, listTokens } from "./tokens.ts";

const kinds: Readonly<Record<string, { readonly name: string; readonly opening: string }>> = {
  "}": { name: "brace", opening: "{" },
  ")": { name: "parenthesis", opening: "(" },
  "]": { name: "bracket", opening: "[" },
};

/** Limits of the search, which reads the whole code for each suspect and parses it for each repair. */
const mostExtras = 6;
const mostSuspects = 100;
const mostRepairs = 12;

/** The first extra closing bracket; null if there is none, or if another mistake comes first. */
export function findExtraBracket(source: string): CellProblem | null {
  const tokens = listTokens(source);
  const surpluses = Object.keys(kinds).map((closing) => countSurplus(closing, tokens));
  const extras = surpluses.reduce((sum, surplus) => sum + surplus);
  if (extras === 0 || extras > mostExtras || surpluses.some((surplus) => surplus < 0)) return null;
  const error = findSyntaxError(source);
  if (error === null) return null;

  const repairs: Token[][] = [];
  for (const removed of generateRepairs(tokens)) {
    if (findSyntaxError(maskBrackets(removed, source)) === null) return createProblem(removed);
    if (repairs.push(removed) === mostRepairs) break;
  }
  // The code has a second mistake, or lacks an opening bracket.
  const [likeliest] = repairs;
  if (likeliest === undefined) return null;
  const getsFurther = findSyntaxError(maskBrackets(likeliest, source))!.pos > error.pos;
  return getsFurther || source.startsWith("return", error.pos) ? createProblem(likeliest) : null;
}

function createProblem(removed: readonly Token[]): CellProblem {
  const { text, line, column } = removed.toSorted((a, b) => a.offset - b.offset)[0]!;
  const { name, opening } = kinds[text]!;
  return {
    line,
    column: column + 1,
    message: `There is an extra ${name}, \`${text}\`.`,
    hint: `Remove it, or add the \`${opening}\` that it should close.`,
  };
}

const countSurplus = (closing: string, tokens: readonly Token[]) =>
  tokens.filter(({ text }) => text === closing).length -
  tokens.filter(({ text }) => closings[text] === closing).length;

/** The sets of closing brackets without which all others have partners. Those that fit the indentation come first. */
function* generateRepairs(tokens: readonly Token[], depth = 0): Generator<Token[]> {
  const [stray] = pairBrackets(tokens).strays;
  if (stray === undefined) return yield [];
  const inSurplus = Object.keys(kinds).filter((closing) => countSurplus(closing, tokens) > 0);
  const suspects = tokens
    .filter(({ text, offset }) => inSurplus.includes(text) && offset <= stray.offset)
    .slice(-mostSuspects)
    .reverse(); // of two equal brackets, the second is the extra one
  const ranked = suspects
    .map((suspect) => {
      const rest = tokens.filter((token) => token !== suspect);
      return { suspect, rest, ...pairBrackets(rest) };
    })
    .filter(({ strays: [next] }) => next === undefined || next.offset > stray.offset)
    .sort((a, b) => a.strays.length - b.strays.length || a.misfits - b.misfits);
  // Only the first choice has alternatives, so that the search stays short.
  for (const { suspect, rest } of ranked.slice(0, depth === 0 ? mostRepairs : 1))
    for (const others of generateRepairs(rest, depth + 1)) yield [suspect, ...others];
}

/** `strays` are closing brackets without a partner, and `misfits` counts the lines whose indentation contradicts the pairs. */
function pairBrackets(tokens: readonly Token[]): { strays: Token[]; misfits: number } {
  const open: Token[] = [];
  const strays: Token[] = [];
  let misfits = 0;
  for (const [place, token] of tokens.entries()) {
    const { text, column, indent } = token;
    const around = open.at(-1);
    const beginsLine = column === indent;
    if (text in kinds) {
      if (around === undefined || closings[around.text] !== text) strays.push(token);
      else if (open.pop()!.indent !== indent && beginsLine) misfits += 1;
      continue;
    }
    const beginsStatement = beginsLine && [";", "}"].includes(tokens[place - 1]?.text ?? "");
    if (beginsStatement && (around === undefined ? indent > tokens[0]!.indent : indent <= around.indent))
      misfits += 1;
    if (text in closings) open.push(token);
  }
  return { strays, misfits };
}

/** Spaces take their places, so that offsets stay the same. */
const maskBrackets = (removed: readonly Token[], source: string) =>
  removed.reduce((text, { offset }) => `${text.slice(0, offset)} ${text.slice(offset + 1)}`, source);

function findSyntaxError(source: string): { readonly pos: number } | null {
  try {
    parseProgram(source);
    return null;
  } catch (error) {
    return { pos: (error as { pos?: number }).pos ?? 0 };
  }
}
