import { parseDocument } from "yaml";
import * as z from "zod";
import { readDocument } from "../diagnostics/document.ts";
import type { LessonProblem } from "../model/ir.ts";
import { misspelled } from "../diagnostics/nearest.ts";
import { soundFields } from "../diagnostics/sound-fields.ts";
import { yamlMistakes } from "../diagnostics/yaml-mistakes.ts";

const sentence = (hint: string) => z.string({ error: hint }).min(1, { error: hint });
const objectives =
  "Write `objectives:` and under it one line `  - ...` for each thing that the reader will be able to do.";
const needs = "Write `needs: [slug, ...]`: the lessons that this one builds on.";

const formerAnchors =
  "Write `formerAnchors:` and under it one line `  old-anchor: new-anchor` for each heading that has changed.";

const schema = z.strictObject(
  {
    title: sentence("Write `title: ...` with the lesson's name."),
    summary: sentence("Write `summary: ...` with one sentence for the table of contents."),
    objectives: z
      .array(sentence(objectives), { error: objectives })
      .min(1, { error: objectives })
      .default([]),
    needs: z.array(sentence(needs), { error: needs }).default([]),
    formerAnchors: z
      .record(z.string(), z.string({ error: formerAnchors }), { error: formerAnchors })
      .default({}),
    draft: z.boolean({ error: "Write `draft: true`, or remove the line." }).optional(),
  },
  { error: "Write the keys title, summary and objectives, one per line." },
);

/** A saved notebook has one more key. Authors only ever remove it, so messages about unknown keys do not offer it. */
const notebookSchema = schema.extend({
  notebook: z.boolean({ error: "Write `notebook: true`, or remove the line." }).optional(),
});

export const frontMatterKeys: readonly string[] = Object.keys(notebookSchema.shape);

export type FrontMatter = z.infer<typeof notebookSchema>;

type Split = {
  readonly frontMatter: FrontMatter | null;
  /** The keys without mistakes, if others have some. */
  readonly soundKeys?: Partial<FrontMatter>;
  readonly problems: readonly LessonProblem[];
  /**
   * The text with empty lines in place of the front matter, so that positions are the same as in the file. Empty if nothing says
   * where the front matter ends.
   */
  readonly rest: string;
  readonly body: string;
};

const form = "Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.";

/**
 * Separates a lesson from its front matter: YAML between a first line `---` and the next line `---`. Blank lines before it do not
 * count.
 */
export function splitFrontMatter(text: string, file: string): Split {
  const lines = text.split("\n");
  const start = Math.max(
    0,
    lines.findIndex((line) => line.trim() !== ""),
  );
  const isOpen = lines[start]!.trimEnd() === "---";
  const end = isOpen ? lines.findIndex((line, index) => index > start && line.trimEnd() === "---") : -1;
  const split = end < 0 ? null : splitAt(lines, start + 1, end, file);
  if (split?.frontMatter) return split;
  // If the front matter lacks its end, a rule in the text may seem to be that end.
  const hasProse = /\n\n(?:## .*\n(?![a-z]\w*:)|\p{Lu}[^:\n]*\n(?:\n|$))/u.test(
    `${lines.slice(start + 1, end).join("\n")}\n`,
  );
  if (split !== null && !hasProse) return split;

  const first = lines.findIndex((line) => /^(?:title|summary|objectives|needs)\s*[:=]/.test(line));
  const last = [...lines, ""].findIndex(
    (line, index) =>
      index > first &&
      (isRule(line) || (line.trim() === "" && !/^(?:[a-z]\w*:| +- )/.test(lines[index + 1] ?? ""))),
  );
  const found = isOpen ? unclosed(lines.slice(0, last + 2), start) : unopened(lines, start);
  const problem = { file, ...found };
  if (found === absent || first < 0 || isLong(lines.slice(first, last)))
    return { frontMatter: null, problems: [problem], rest: found === absent ? text : "", body: "" };
  const isFenced = /^[`~]{3}/.test(lines[start]!);
  const guess = splitAt(
    isFenced ? text.replace(/(?<=\n)[`~]{3,}\s*$/, "").split("\n") : lines,
    first,
    last,
    file,
  );
  return { ...guess, frontMatter: null, problems: [problem, ...guess.problems] };
}

/** The YAML is in the lines from `first` to before `end`. */
function splitAt(lines: readonly string[], first: number, end: number, file: string): Split {
  const body = lines.slice(end + 1).join("\n");
  const rest = lines.map((line, index) => (index > end ? line : "")).join("\n");
  try {
    return { ...readKeys(lines.slice(first, end), first, file), rest, body };
  } catch (error) {
    // The YAML parser throws if a value refers to a missing one, as in `[*a*]`, or to very many.
    if (!(error instanceof ReferenceError)) throw error;
    const words = {
      message: "the front matter cannot be read",
      hint: "Write each value as text in double quotes.",
    };
    return { frontMatter: null, problems: [{ file, line: 1, column: 1, ...words }], rest, body };
  }
}

/** Reading key by key takes quadratic time, and the front matter of a notebook may come from a stranger. */
const isLong = (lines: readonly string[]) => lines.length > 100 || lines.join("").length > 5_000;

/** A key whose YAML is wrong is reported and left out, so that the schema still checks the others. */
function readKeys(lines: readonly string[], linesBefore: number, file: string): Omit<Split, "rest" | "body"> {
  const written = lines.join("\n");
  const source = { file, line: linesBefore + 1, name: "the front matter" };
  const wholeSchema = /^notebook:/m.test(written) ? notebookSchema : schema;
  const problems: LessonProblem[] = yamlMistakes(written).map(({ line, ...words }) => ({
    file,
    line: line + linesBefore,
    ...words,
  }));
  if (problems.length === 0) {
    const reading = readDocument<FrontMatter>(written, wholeSchema, source);
    if (reading.ok) return { frontMatter: reading.value, problems };
    if (isLong(lines)) return { frontMatter: null, problems: reading.problems };
  }
  if ((isLong(lines) || /^<{7}/m.test(written)) && problems.length > 0)
    return { frontMatter: null, problems };

  const { sound, omitted } = omitBrokenEntries(written, source, problems);
  if (omitted !== "" && !/^\w/m.test(sound)) return { frontMatter: null, problems };
  const omittedKeys = omitted.match(/(?<=^[ \t]*)\w+/gm) ?? [];
  const excused = misspelled(omittedKeys, ["title", "summary"]).map((key) => [key, z.unknown().optional()]);
  const reading = readDocument(sound, wholeSchema.extend(Object.fromEntries(excused)), source);
  if (!reading.ok) problems.push(...reading.problems);
  return {
    frontMatter: null,
    problems,
    soundKeys: soundFields(notebookSchema, Object(parseDocument(sound).toJS())),
  };
}

/** `sound` has empty lines in place of the broken and repeated keys. Adds their problems, unless they already have one. */
function omitBrokenEntries(
  yaml: string,
  source: Parameters<typeof readDocument>[2],
  problems: LessonProblem[],
) {
  let sound = "";
  let omitted = "";
  for (const entry of yaml.split(/(?<=\n)(?=[\w-]+\s*[:=])/)) {
    const first = source.line + sound.split("\n").length - 1;
    const end = first + entry.replace(/\n$/, "").split("\n").length;
    const isReported = problems.some(({ line }) => line >= first && line < end);
    const reading = isReported ? null : readDocument(sound + entry, z.unknown(), source);
    if (reading?.ok === false) problems.push(...reading.problems);
    if (!reading?.ok) omitted += entry;
    sound += reading?.ok ? entry : entry.replace(/./g, "");
  }
  return { sound, omitted };
}

const absent: Placed = { line: 1, column: 1, message: "the lesson has no front matter", hint: form };

type Placed = Omit<LessonProblem, "file">;

function unclosed(lines: readonly string[], start: number): Placed {
  const end = lines.findIndex((line, index) => index > start && isRule(line));
  const message = "the front matter is not closed";
  if (end < 0) return { line: start + 1, column: 1, message, hint: form };
  return {
    line: end + 1,
    column: 1,
    message,
    hint: "Write this line as `---`: three hyphens and nothing else.",
  };
}

function unopened(lines: readonly string[], start: number): Placed {
  const at = { line: start + 1, column: 1 };
  const first = lines[start]!;
  if (first.trim() === "") return { ...at, message: "the file is empty", hint: form };
  if (/^(?:`{3,}|~{3,})\w*\s*$/.test(first))
    return {
      ...at,
      message: "a fence of Markdown is around the lesson",
      hint: "Remove this line, and the last one with the same characters.",
    };
  if (isRule(first))
    return {
      ...at,
      message: "the front matter does not begin with `---`",
      hint: "Write three hyphens and nothing else.",
    };
  if (/^(?:title|summary|objectives|needs):/.test(first))
    return {
      ...at,
      message: "there is no line `---` before the front matter",
      hint: "Write it above this line.",
    };
  const later = lines.findIndex(
    (line, index) => line === "---" && /^(?:title|summary|objectives):/.test(lines[index + 1] ?? ""),
  );
  if (later > 0)
    return {
      ...at,
      message: "there is text before the front matter",
      hint: `Move it below the front matter, which begins on line ${later + 1}.`,
    };
  return absent;
}

/** Whether a line was probably meant as `---`. Some programs turn hyphens into dashes. */
const isRule = (line: string) => /^\s*(?:[-–—]{1,}|\*{3,}|\+{3,}|={3,}|~{3,})\s*$/.test(line);
