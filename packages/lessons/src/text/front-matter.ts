import * as z from "zod";
import { readDocument } from "../diagnostics/document.ts";
import type { LessonProblem } from "./ir.ts";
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
  if (end < 0) {
    const found = isOpen ? unclosed(lines, start) : unopened(lines, start);
    return {
      frontMatter: null,
      problems: [{ file, ...found }],
      rest: found === absent ? text : "",
      body: "",
    };
  }
  const yaml = lines.slice(start + 1, end).join("\n");
  const after = lines.slice(end + 1);
  const parts = {
    rest: [...lines.slice(0, end + 1).map(() => ""), ...after].join("\n"),
    body: after.join("\n"),
  };
  const mistakes = yamlMistakes(yaml);
  if (mistakes.length > 0) {
    const problems = mistakes.map(({ line, ...words }) => ({ file, line: line + start + 1, ...words }));
    return { frontMatter: null, problems, ...parts };
  }
  const reading = readDocument<FrontMatter>(yaml, /^notebook:/m.test(yaml) ? notebookSchema : schema, {
    file,
    line: start + 2,
    name: "the front matter",
  });
  return reading.ok
    ? { frontMatter: reading.value, problems: [], ...parts }
    : { frontMatter: null, problems: reading.problems, ...parts };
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
