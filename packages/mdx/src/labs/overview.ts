import { z } from "zod";
import { readDocument } from "../diagnostics/document.ts";
import type { ExerciseSource } from "../model/exercises.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { permitSchema } from "../exercises/permit-schema.ts";
import { findMisreadings } from "../text/misread-yaml.ts";

const text = (error: string) => z.string({ error }).min(1, { error });
const list = (error: string) => z.array(text(error), { error });
const positive = (error: string) => z.number({ error }).positive({ error });

const form = "Begin the file with `---`, the lines `title:` and `summary:`, and another `---`.";

const importsHint = "Write `imports: [lightcone/simulation, ...]`: the modules that an answer may import.";

const schema = z.strictObject(
  {
    title: text("Write `title: ...` with the lab's name."),
    summary: text("Write `summary: ...` with one sentence for the table of contents."),
    hours: positive("Write `hours: 4`, the time that a student needs.").nullable().default(null),
    lessons: list("Write `lessons: [slug, ...]`: the lessons to read first.").default([]),
    imports: z
      .array(permitSchema(importsHint), { error: importsHint })
      .default(["lightcone/simulation", "lightcone/simulation/draft"]),
    graded: z.boolean({ error: "Write `graded: true`, or remove the line." }).default(false),
    scenes: z.boolean({ error: "Write `scenes: true`, or remove the line." }).default(false),
    budget: positive("Write `budget: 20000000`, the number of events that one stage may use.").default(
      20_000_000,
    ),
  },
  { error: form },
);

/** Reads `lab.md`: the settings in its front matter, and its text. */
export function readOverview({
  file,
  text,
}: ExerciseSource): Loaded<z.infer<typeof schema> & { readonly overview: ExerciseSource }> {
  const [head, before = "", yaml = ""] = /^(\s*---[ \t]*\n)([^]*?)\n---[ \t]*(?=\n|$)/.exec(text) ?? [];
  if (head === undefined)
    return {
      ok: false,
      problems: [{ file, line: 1, column: 1, message: "the lab has no front matter", hint: form }],
    };
  const line = before.split("\n").length;
  const misreadings = findMisreadings(yaml, file, line);
  if (misreadings.length > 0) return { ok: false, problems: misreadings };
  const reading = readDocument(yaml, schema, { file, line, name: "the front matter" });
  const overview = { file, text: head.replace(/./g, "") + text.slice(head.length) };
  return reading.ok ? { ok: true, value: { ...reading.value, overview } } : reading;
}
