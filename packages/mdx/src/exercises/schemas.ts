import { z } from "zod";
import { inBraces, isComputed, readElement, type MdxElement } from "../text/elements.ts";
import type { LessonProblem, Position } from "../model/ir.ts";
import { isKebabCase } from "../syntax/names.ts";
import { misspelled, suggest } from "../diagnostics/nearest.ts";
import { soundFields } from "../diagnostics/sound-fields.ts";
import { permitSchema } from "./permit-schema.ts";

const text = (hint: string) =>
  z.string({ error: hint }).refine((value) => value.trim() !== "", { error: hint });
const number = (hint: string) => z.number({ error: hint });
const whole = (hint: string, least: number) => z.int({ error: hint }).min(least, { error: hint });

const idHint =
  'Write `id="..."` in lower-case words joined by hyphens. It is permanent, because saved work belongs to it.';
const id = text(idHint).refine(isKebabCase, { error: idHint });

const formerIdsHint = 'Write `formerIds={["..."]}`, the ids that the exercise had before it was renamed.';

const importsHint = 'Write `imports={["lightcone/simulation"]}`, the modules that an answer may import.';

const forbidsHint = 'Write `forbids={["rules"]}`, the names of the lesson that an answer may not use.';

export const exerciseSchema = z.strictObject({
  id,
  title: text('Write `title="..."`, a name in a few words.'),
  scene: text('Write `scene="..."`, the id of the cell whose checks judge the answer.').optional(),
  seed: whole("Write `seed={1}`, a whole number.", 0).default(1),
  budget: whole("Write `budget={1000000}`, the number of events that answer and test may use.", 1).default(
    1_000_000,
  ),
  formerIds: z
    .array(text(formerIdsHint).refine(isKebabCase, { error: formerIdsHint }), { error: formerIdsHint })
    .default([]),
  imports: z.array(permitSchema(importsHint), { error: importsHint }).optional(),
  forbids: z.array(text(forbidsHint), { error: forbidsHint }).optional(),
  graded: z.boolean({ error: "Write `graded` without a value, or remove it." }).default(false),
});

export const drillSchema = z.strictObject({ id, title: exerciseSchema.shape.title.optional() });

const kinds = ["single", "multiple", "order", "number"] as const;
const question = {
  id,
  kind: z
    .enum(kinds, { error: `Write one of ${kinds.map((kind) => `\`kind="${kind}"\``).join(", ")}.` })
    .default("single"),
  min: number("Write `min={0}`, the smallest possible answer.").optional(),
  max: number("Write `max={100}`, the largest possible answer.").optional(),
  step: number("Write `step={1}`, the distance between numbers.").positive().default(1),
  tolerance: number("Write `tolerance={5}`, the largest error that still counts as right.").min(0).default(0),
  unit: text('Write `unit="ms"`, or remove it.').nullable().default(null),
  context: text('Write `context="..."`, what a reader must know outside the lesson.').optional(),
  review: z.boolean({ error: "Write `review={false}`, or remove it." }).default(true),
  keepOrder: z.boolean({ error: "Write `keepOrder` without a value, or remove it." }).default(false),
};

export const quizSchema = z.strictObject(question);
export const predictSchema = z.strictObject({
  ...question,
  cell: text('Write `cell="..."`, the id of the cell whose output is predicted.'),
});

/** Reads the attributes of an element by a schema. The value is null if there are problems. */
export function readBySchema<T>(
  element: MdxElement,
  schema: z.ZodObject & z.ZodType<T>,
  file: string,
): Read<T> {
  const { values, places, problems } = readElement(element, file);
  const start = element.position!.start;
  const own = { line: start.line, column: start.column };
  const parsed = schema.safeParse(values);
  if (parsed.success && problems.length === 0)
    return { value: parsed.data, sound: parsed.data, places, problems: [] };
  const issues = (parsed.error?.issues ?? []).filter(({ path }) => !isComputed(path[0], element, values));
  const unknown = issues.flatMap((issue) => (issue.code === "unrecognized_keys" ? issue.keys : []));
  const missing = issues.map(({ path }) => String(path[0])).filter((name) => values[name] === undefined);
  const meant = misspelled(unknown, missing);
  const complaints = issues.flatMap((issue): LessonProblem[] => {
    if (issue.code === "unrecognized_keys")
      return issue.keys.map((key) => ({
        file,
        ...(places[key] ?? own),
        message: `\`${element.name}\` has no attribute \`${key}\``,
        hint: suggest(key, Object.keys(schema.shape)),
      }));
    const name = String(issue.path[0]);
    if (meant.includes(name)) return [];
    const message =
      values[name] === undefined
        ? `this ${element.name} has no ${name}`
        : `the ${name} of \`${element.name}\` cannot be ${JSON.stringify(values[name])}`;
    return [
      {
        file,
        ...(places[name] ?? own),
        message,
        hint: inBraces(issue as object, name, values[name]) ?? issue.message,
      },
    ];
  });
  // An attribute that is computed or misspelled must not get its default.
  const names = Object.keys(schema.shape);
  const unclear = [
    ...misspelled(unknown, names),
    ...names.filter((name) => isComputed(name, element, values)),
  ];
  const sound = soundFields<T>(schema, {
    ...Object.fromEntries(unclear.map((name) => [name, NaN])),
    ...values,
  });
  return { value: null, sound, places, problems: [...problems, ...complaints] };
}

type Read<T> = {
  readonly value: T | null;
  /** The attributes without mistakes. */
  readonly sound: Partial<T>;
  readonly places: Readonly<Record<string, Position>>;
  readonly problems: readonly LessonProblem[];
};
