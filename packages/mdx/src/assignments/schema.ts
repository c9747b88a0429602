import { z } from "zod";
import { kebabCase } from "../syntax/names.ts";

const text = (hint: string) => z.string({ error: hint }).min(1, { error: hint });

const aNumber = "Write the points as a number from 0.01 to 10000, with at most two decimals.";
const points = z
  .number({ error: aNumber })
  .refine((value) => value > 0 && value <= 10_000 && Number(value.toFixed(2)) === value, { error: aNumber })
  .meta({ minimum: 0.01, maximum: 10_000 });
const pointsByName = (hint: string) => z.record(z.string(), points, { error: hint }).default({});

const aCount = "Write a whole number from 1 to 100.";
const count = z.int({ error: aCount }).min(1, { error: aCount }).max(100, { error: aCount });
const someDrills = 'Write `"drills"` such as `{ "clocks/vectors": { "points": 6, "variants": 3 } }`.';
const drill = z
  .strictObject(
    {
      points,
      variants: count,
      tries: count.optional(),
    },
    { error: someDrills },
  )
  .refine(({ variants, tries = variants }) => tries >= variants, {
    path: ["tries"],
    error: 'Allow at least as many `"tries"` as `"variants"`, or nobody can earn all points.',
  })
  .transform((terms) => ({ ...terms, tries: terms.tries ?? 2 * terms.variants }));

const aTime =
  'Write `"deadline": "2026-12-01 23:59"`, in the local time that your learning platform shows, without a time zone. The day must exist.';
/** A day without a time means its last minute. */
const deadline = z
  .string({ error: aTime })
  .meta({ pattern: String.raw`^\d{4}-\d\d-\d\d([ T]\d\d:\d\d)?$` })
  .transform((written) => (written.length === 10 ? `${written}T23:59` : written.replace(" ", "T")))
  .pipe(z.iso.datetime({ local: true, precision: -1, error: aTime }).length(16, { error: aTime }))
  .transform((minute) => minute.replace("T", " "));

const id = 'Write `"id"` in lower-case words joined by hyphens: it is the assignment\'s permanent address.';
const assignment = z
  .strictObject(
    {
      id: text(id).regex(kebabCase, { error: id }),
      title: text('Write `"title"`, the assignment\'s name.'),
      summary: text('Write `"summary"`, a few sentences such as when and where to hand in.').optional(),
      deadline: deadline.optional(),
      exercises: pointsByName('Write `"exercises"` with their points, such as `{ "clocks/drift": 10 }`.'),
      labs: pointsByName('Write `"labs"` with their points, such as `{ "store": 30, "raft/election": 10 }`.'),
      drills: z.record(z.string(), drill, { error: someDrills }).optional(),
      showSolutions: z
        .boolean({ error: 'Write `"showSolutions": true` to publish the solutions, or remove it.' })
        .optional(),
    },
    { error: 'Write `{ "id": ..., "title": ..., "exercises": { ... } }`.' },
  )
  .refine(({ exercises, labs, drills }) => Object.keys({ ...exercises, ...labs, ...drills }).length > 0, {
    error:
      'Give the assignment `"exercises"`, `"drills"` or `"labs"`, such as `"exercises": { "clocks/drift": 10 }`.',
  });

/** `assignments` of `course.json`. */
export const assignmentsSchema = z.array(assignment, {
  error: 'Write `"assignments"`, a list of assignments.',
});
