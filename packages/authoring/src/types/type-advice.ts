/** Advice for code that uses something that cells do not have. */
import { adviceOnImport } from "./import-advice.ts";
import type { TypeProblem } from "./type-check.ts";

/** A message of the compiler without its advice to install types, which changes nothing for a cell. */
export const causeOf = (message: string): string => /^.*?['"]\.?(?= |$)/.exec(message)?.[0] ?? message;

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
