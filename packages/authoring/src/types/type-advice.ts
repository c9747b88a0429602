/** Advice for code that uses something that cells do not have. */
import { adviceOnImport } from "./import-advice.ts";
import type { TypeProblem } from "./type-check.ts";

/** A message of the compiler without its advice to install types, which changes nothing for a cell. */
export const causeOf = (message: string): string => /^.*?['"]\.?(?= |$)/.exec(message)?.[0] ?? message;

/** The name that a message of the compiler misses. All uses of such a name have one cause. */
export const unknownName = (message: string): string | undefined =>
  /^Cannot find name '(.+?)'/.exec(message)?.[1];

const implicitAny = ["TS7006", "TS7031"];

/**
 * After a type error, the parameters of nearby functions often lose their types. Without the import of the services, all code
 * also lacks their globals, such as `fetch`. A syntax error spoils its whole file. `intended` has the code that a fence declares.
 */
export function withoutFollowingErrors(
  problems: readonly TypeProblem[],
  intended: ReadonlyMap<string, string | null>,
): TypeProblem[] {
  const mistakes = problems.filter(({ cell, code }) => code !== intended.get(cell));
  const spoiled = mistakes.filter(({ code }) => !implicitAny.includes(code)).map(({ cell }) => cell);
  const lacksImport = mistakes.some(
    ({ code, message }) =>
      (missingModule.includes(code) && message.includes("'lightcone")) ||
      unknownName(message) === "simulateServices",
  );
  const following = mistakes.filter(({ cell, code, message }) =>
    implicitAny.includes(code)
      ? spoiled.includes(cell)
      : lacksImport && (unknownName(message) ?? "") in globalThis,
  );
  function isNeedless(mistake: TypeProblem): boolean {
    const syntaxError = mistakes.find(({ cell, code }) => cell === mistake.cell && /^TS1\d{3}$/.test(code));
    if (syntaxError !== undefined && syntaxError !== mistake) return true;
    const firstAlike = mistakes.find((one) => wordsOf(one) === wordsOf(mistake));
    return firstAlike !== mistake || following.includes(mistake);
  }
  const needless = mistakes.filter(isNeedless);
  return problems.filter((problem) => !needless.includes(problem));
}

/** One slip can cause errors with different codes. */
const wordsOf = ({ cell, line, column, message }: TypeProblem) => `${cell}:${line}:${column} ${message}`;

const missingModule = ["TS2307", "TS7016", "TS2792"];
const missingPlatform = ["TS2580", "TS2584", "TS2591", "TS2868"];

/** Names that the compiler does not connect with a page or a machine. */
const platformName =
  /^Cannot find name '(?:fetch|XMLHttpRequest|WebSocket|localStorage|alert|prompt|(?:set|clear)(?:Timeout|Interval)|queueMicrotask|performance|crypto)'/;

/** The advice for code that exists elsewhere, but not in cells; null for other errors. */
export function adviceFor({ code, message }: Pick<TypeProblem, "code" | "message">): string | null {
  if (missingModule.includes(code)) return adviceOnImport(/'(.*?)'/.exec(message)?.[1] ?? "");
  return missingPlatform.includes(code) || platformName.test(message)
    ? "A cell has neither a page nor a machine, so that it gives the same output everywhere. Use the simulation instead."
    : null;
}
