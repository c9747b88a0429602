import * as z from "zod";
import { readDocument } from "../diagnostics/document.ts";
import type { LessonProblem } from "../model/ir.ts";
import { soundFields } from "../diagnostics/sound-fields.ts";
import { findMisreadings } from "./misread-yaml.ts";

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

/** So much text is probably no front matter, and its problems would hide the real one. */
const isLong = (lines: readonly string[]) => lines.length > 100 || lines.join("").length > 5_000;

/** The YAML is in the lines from `first` to before `end`. */
function splitAt(lines: readonly string[], first: number, end: number, file: string): Split {
  const body = lines.slice(end + 1).join("\n");
  const rest = lines.map((line, index) => (index > end ? line : "")).join("\n");
  return { ...readKeys(lines.slice(first, end).join("\n"), file, first + 1), rest, body };
}

function readKeys(yaml: string, file: string, line: number): Omit<Split, "rest" | "body"> {
  const wholeSchema = /^notebook:/m.test(yaml) ? notebookSchema : schema;
  const reading = readDocument<FrontMatter>(yaml, wholeSchema, { file, line, name: "the front matter" });
  const misreadings = findMisreadings(yaml, file, line);
  if (reading.ok && misreadings.length === 0) return { frontMatter: reading.value, problems: [] };
  // A misread value may also break the schema, which is the same mistake.
  const misreadLines = new Set(misreadings.map((problem) => problem.line));
  const others = reading.ok ? [] : reading.problems.filter((problem) => !misreadLines.has(problem.line));
  return {
    frontMatter: null,
    problems: [...misreadings, ...others],
    soundKeys: soundFields(notebookSchema, Object(reading.ok ? reading.value : reading.content)),
  };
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
