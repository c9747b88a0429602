import { z } from "zod";
import { readDocument, type Reading } from "./document.ts";
import type { LessonProblem } from "../model/ir.ts";
import { type JsonMistake, jsonMistake } from "./json-mistake.ts";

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
  const { text, problems } = mendJson(json, file);
  if (text === null) return { ok: false, problems };
  if (problems.length > 0) {
    const rest = readJson(text, schema, { file, name });
    return { ok: false, problems: rest.ok ? problems : [...problems, ...rest.problems] };
  }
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

/** The syntax error in a text that should be JSON; null if there is none. */
export function syntaxProblem(json: string, file: string): LessonProblem | null {
  const mistake = firstMistake(json);
  return mistake && placeMistake(mistake, json, file);
}

/** Each correction parses the text again. */
const maxCorrections = 100;

/**
 * Corrects commas and removes comments. If that does not make it JSON, `text` is null and only the first mistake is reported,
 * because the others may follow from it.
 */
export function mendJson(json: string, file: string): { text: string | null; problems: LessonProblem[] } {
  const problems: LessonProblem[] = [];
  let text: string | undefined = json;
  while (text !== undefined && problems.length <= maxCorrections) {
    const mistake = firstMistake(text);
    if (mistake === null) return { text, problems };
    problems.push(placeMistake(mistake, text, file));
    text = mistake.mended;
  }
  return { text: null, problems: problems.slice(0, 1) };
}

function firstMistake(json: string): JsonMistake | null {
  try {
    JSON.parse(json);
    return null;
  } catch (error) {
    return jsonMistake(json) ?? { offset: 0, message: (error as Error).message, hint: "" };
  }
}

function placeMistake({ offset, message, hint }: JsonMistake, json: string, file: string): LessonProblem {
  const before = json.slice(0, offset).split("\n");
  const at = { line: before.length, column: before.at(-1)!.length + 1 };
  return { file, ...at, message: `this is not JSON: ${message}`, hint };
}
