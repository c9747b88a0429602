import { isRecord } from "@lightcone/base";
import { z } from "zod";
import { isKebabCase } from "../syntax/names.ts";

/** The schema of a file whose keys are ids. It may also have `$schema`, which only editors read. */
export const entriesById = <Entry extends z.ZodType>(entry: Entry, hints: { id: string; whole: string }) =>
  z.preprocess(
    withoutSchema,
    z
      .record(z.string().refine(isKebabCase, { error: hints.id }), entry, { error: hints.whole })
      .meta({ properties: { $schema: { type: "string" } } }),
  );

function withoutSchema(value: unknown): unknown {
  if (!isRecord(value) || typeof value["$schema"] !== "string") return value;
  return Object.fromEntries(Object.entries(value).filter(([key]) => key !== "$schema"));
}
