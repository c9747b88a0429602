import { parse, type ParseError, printParseErrorCode } from "jsonc-parser";
import { z } from "zod";
import { readDocument, type Reading } from "./document.ts";
import type { LessonProblem } from "../model/ir.ts";
import { locateOffset } from "./problem.ts";

/** The key `$schema` of a file that authors write. Only their editors read it. */
export const schemaAddress = z
  .string({
    error: 'Write `"$schema"`, the path of the JSON Schema from which your editor completes this file.',
  })
  .optional();

/**
 * Reads JSON and checks it against a schema, like `readDocument`. The text must be strict JSON, because other programs read it too.
 * The YAML parser is a hundred times slower than `JSON.parse`, so it runs only to find positions and keys that occur twice.
 */
export function readJson<T>(
  json: string,
  schema: z.ZodType<T>,
  { file, name }: { file: string; name: string },
): Reading<T> {
  const problem = syntaxProblem(json, file);
  if (problem !== null) return { ok: false, problems: [problem] };
  let slow: Reading<T> | undefined;
  const readSlowly = () => (slow ??= readDocument(json, schema, { file, line: 1, name }));
  const value: unknown = JSON.parse(json);
  const parsed = isWhole(value, json) ? schema.safeParse(value) : null;
  if (!parsed?.success) return readSlowly();
  return {
    ok: true,
    value: parsed.data,
    locate(path) {
      const reading = readSlowly();
      return reading.ok ? reading.locate(path) : { line: 1, column: 1 };
    },
  };
}

/** Whether a value contains everything in its text. If a key occurs twice, the value has only the last one. */
const isWhole = (value: unknown, json: string) =>
  json.replace(/("(?:[^"\\]|\\.)*")|\s+/g, "$1") === JSON.stringify(value);

const syntaxHint =
  "Check the commas, double quotes and brackets here and just before. JSON allows no comma after the last value.";

/** The first syntax error in a text that should be JSON; null if there is none. */
export function syntaxProblem(json: string, file: string): LessonProblem | null {
  try {
    JSON.parse(json);
    return null;
  } catch (error) {
    const first = findFirstError(json);
    const reason = first ? errorWords[printParseErrorCode(first.error)] : (error as Error).message;
    const at = locateOffset(json, first?.offset ?? 0);
    return { file, ...at, message: `this is not JSON: ${reason}`, hint: syntaxHint };
  }
}

/** The errors of `JSON.parse` often have no position, and their words differ between engines. */
function findFirstError(json: string): ParseError | undefined {
  const errors: ParseError[] = [];
  try {
    parse(json, errors, { disallowComments: true });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error; // thousands of open brackets overflow the stack
  }
  return errors[0];
}

const errorWords: Readonly<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: "unexpected word or character",
  InvalidNumberFormat: "invalid number",
  PropertyNameExpected: "expected a key in double quotes",
  ValueExpected: "expected a value",
  ColonExpected: "expected a colon",
  CommaExpected: "expected a comma",
  CloseBraceExpected: "expected `}`",
  CloseBracketExpected: "expected `]`",
  EndOfFileExpected: "expected the end of the file",
  InvalidCommentToken: "comments are not allowed",
  UnexpectedEndOfComment: "comments are not allowed",
  UnexpectedEndOfString: "this text has no closing quote on its line",
  UnexpectedEndOfNumber: "incomplete number",
  InvalidUnicode: "this text has `\\u` without four hexadecimal digits",
  InvalidEscapeCharacter: "this text has a backslash that is not doubled",
  InvalidCharacter: "this text has a tab or another control character",
  "<unknown ParseErrorCode>": "syntax error",
};
