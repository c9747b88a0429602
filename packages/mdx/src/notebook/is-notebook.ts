/** Checks values from links, files and storage. */
import { groupDigits } from "@lightcone/base";
import * as z from "zod";
import { inputSchemas } from "../text/input-schemas.ts";
import { isKebabCase, toKebabCase } from "../syntax/names.ts";
import { limits } from "./limits.ts";
import type { Block, InputBlock, NotebookDocument } from "./types.ts";

/** The element of each kind of input. */
export const inputElements = {
  slider: "Slider",
  choice: "Choice",
  toggle: "Toggle",
  seed: "SeedStepper",
  editors: "Editors",
} as const satisfies Record<InputBlock["input"]["kind"], keyof typeof inputSchemas>;

/** Ids and names are keys of objects, where `constructor` would find something that nobody stored. */
export const isUsableName = (name: string): boolean =>
  name.length <= limits.name && !(name in Object.prototype);

/** A valid id for a cell that is similar to `wanted` and not among `taken`. */
export function freeId(wanted: string, taken: ReadonlySet<string>): string {
  const base = toKebabCase(wanted.slice(0, limits.name / 2)) || "cell";
  let id = base;
  for (let copy = 2; taken.has(id) || !isUsableName(id); copy++) id = `${base}-${copy}`;
  return id;
}

const label = z.string().max(limits.label);

const code = z.object({
  kind: z.literal("code"),
  id: z.string().refine((id) => isUsableName(id) && isKebabCase(id)),
  source: z.string(),
  seed: z.int().min(0),
  budget: z.int().min(1),
  title: label.nullable(),
  expectThrows: label.nullable(),
  expectError: label.regex(/^TS\d+$/).nullable(),
  isFolded: z.literal(true).optional(),
});

const input = z
  .looseObject({
    kind: z.enum(["slider", "choice", "toggle", "seed", "editors"]),
    name: z.string().refine(isUsableName, { abort: true }),
    label,
    unit: label.nullish(),
    step: z.number().optional(),
    options: z.array(label).max(limits.items).optional(),
    optionLabels: z.array(label).max(limits.items).optional(),
  })
  .refine(({ kind, ...attributes }) => {
    const isComplete = kind !== "slider" || (attributes.step !== undefined && attributes.unit !== undefined);
    return isComplete && inputSchemas[inputElements[kind]].safeParse(attributes).success;
  });

const block = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("text"), source: z.string() }),
  code,
  z.object({ kind: z.literal("input"), input }),
]);

const outline = z.object({
  title: label,
  summary: label.optional(),
  objectives: z.array(label).max(limits.items).optional(),
  blocks: z.array(z.unknown()),
});

export const isBlock = (value: unknown): value is Block => block.safeParse(value).success;

/** How much a block counts toward `limits.characters`. */
export const sizeOf = (one: Block): number =>
  one.kind === "input" ? JSON.stringify(one.input).length : one.source.length;

/** Why a value is not a notebook, as the end of a sentence; null if it is one. */
export function notebookMistake(value: unknown): string | null {
  const read = outline.safeParse(value);
  if (!read.success) {
    const field = String(read.error.issues[0]?.path[0] ?? "form");
    return `its ${field} ${field.endsWith("s") ? "are" : "is"} not valid`;
  }
  if (read.data.blocks.length > limits.blocks) return `it has more than ${limits.blocks} blocks`;
  const wrong = read.data.blocks.findIndex((one) => !isBlock(one));
  if (wrong >= 0) return `block ${wrong + 1} is not a valid text, cell or input`;
  const blocks = read.data.blocks as readonly Block[];
  if (blocks.reduce((sum, one) => sum + sizeOf(one), 0) > limits.characters)
    return `it has more than ${groupDigits(limits.characters)} characters`;
  const ids = blocks.flatMap((one) => (one.kind === "code" ? [one.id] : []));
  const names = blocks.flatMap((one) => (one.kind === "input" ? [one.input.name] : []));
  if (names.length > limits.inputs) return `it has more than ${limits.inputs} inputs`;
  if (new Set(ids).size < ids.length) return "two of its cells have the same id";
  return new Set(names).size < names.length ? "two of its inputs have the same name" : null;
}

/** Whether a value is a notebook within the limits. Its text may still be invalid Markdown, and its code may have errors. */
export const isNotebook = (value: unknown): value is NotebookDocument => notebookMistake(value) === null;
