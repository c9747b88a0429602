import * as z from "zod";
import { parseCell } from "@lightcone/cells";

const text = (hint: string) =>
  z.string({ error: hint }).refine((value) => value.trim() !== "", { error: hint });
const number = (hint: string) => z.number({ error: hint });

/** The names that every cell has, besides those of the lesson. */
const provided = ["show", "console"];

const camelCase = /^[a-z][A-Za-z0-9]*$/;
const isFree = (name: string) => !provided.includes(name) && parseCell(`const ${name} = 0;`).ok;

const nameHint = 'Write `name="delta"`, its name in cells, which begins with a lower-case letter.';
const takenHint = "Choose another name: this one is reserved in cells.";
const name = text(nameHint)
  .regex(camelCase, { error: nameHint, abort: true })
  .refine(isFree, { error: takenHint });
const label = text('Write `label="..."`, a few words for the reader.');

const optionLabelsHint = "Write a list with a different text for each of the `options`, in the same order.";
const areLabelsFor = (options: readonly string[], labels: readonly string[]) =>
  labels.length === options.length && new Set(labels).size === new Set(options).size;

const kinds = {
  Slider: z
    .strictObject({
      name,
      label,
      unit: text('Write `unit="ms"`, or remove it.').nullable().default(null),
      min: number("Write `min={0}`, the least value."),
      max: number("Write `max={100}`, the greatest value."),
      step: number("Write `step={1}`, the distance between values.")
        .positive({
          error: "Write a step greater than 0.",
          abort: true,
        })
        .default(1),
      value: number("Write `value={50}`, the initial value."),
    })
    .refine(({ min, max }) => min < max, {
      path: ["max"],
      error: "Write a `max` that is greater than `min`.",
      abort: true,
    })
    .refine(({ min, max, value }) => value >= min && value <= max, {
      path: ["value"],
      error: ({ input }) => `Write a value from ${(input as Range).min} to ${(input as Range).max}.`,
    })
    .refine(({ min, step, value }) => isOnStep(value - min, step), {
      path: ["value"],
      error: ({ input }) => `Write ${(input as Range).min} plus a multiple of ${(input as Range).step}.`,
    })
    .transform((slider) => ({ kind: "slider" as const, ...slider })),

  Choice: z
    .strictObject({
      name,
      label,
      options: z
        .array(text('Write `options={["majority", "all"]}`, a list of texts.'), {
          error: 'Write `options={["majority", "all"]}`, a list of texts.',
        })
        .min(2, { error: "Write at least two texts." })
        .refine((options) => new Set(options).size === options.length, { error: "Write each text once." }),
      optionLabels: z.array(text(optionLabelsHint), { error: optionLabelsHint }).exactOptional(),
      value: text('Write `value="majority"`, the initial choice.'),
    })
    .refine(({ options, value }) => options.includes(value), {
      path: ["value"],
      error: ({ input }) =>
        `Write one of ${(input as { options: string[] }).options.map((each) => `"${each}"`).join(", ")}.`,
    })
    .refine(({ options, optionLabels = options }) => areLabelsFor(options, optionLabels), {
      path: ["optionLabels"],
      error: optionLabelsHint,
    })
    .transform((choice) => ({ kind: "choice" as const, ...choice })),

  Toggle: z
    .strictObject({ name, label, value: z.boolean({ error: "Write `value={true}` or `value={false}`." }) })
    .transform((toggle) => ({ kind: "toggle" as const, ...toggle })),

  SeedStepper: z
    .strictObject({
      name,
      label: label.default("Seed"),
      value: number("Write `value={1}`, the initial seed.")
        .int({ error: "Write a whole number." })
        .nonnegative({ error: "Write a number that is not negative." }),
    })
    .transform((seed) => ({ kind: "seed" as const, ...seed })),

  Editors: z
    .strictObject({
      name,
      label: label.default("Cut the link"),
      value: z.literal("[]", { error: "Remove it: the log of edits starts empty." }).default("[]"),
    })
    .transform((editors) => ({ kind: "editors" as const, ...editors })),
};

type Range = { readonly min: number; readonly max: number; readonly step: number };

/** Whether a distance is a whole number of steps, within the rounding errors of fractions. */
function isOnStep(distance: number, step: number): boolean {
  const steps = distance / step;
  return Math.abs(steps - Math.round(steps)) < 1e-9 * Math.max(1, Math.abs(steps));
}

/** The schema for the attributes of each element. The messages say what to write. */
export const inputSchemas = kinds;

export const isInputElement = (name: string | null): name is keyof typeof kinds =>
  name !== null && Object.hasOwn(kinds, name);
