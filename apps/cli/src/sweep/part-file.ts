/** The file with the summary of one part of a sweep. */
import { createHash } from "node:crypto";
import { merge, type Summary, summaryFromJson, summaryToJson } from "@lightcone/simulation";
import { emptySummary } from "@lightcone/simulation/parts";
import { z } from "zod";
import type { Part } from "./seeds.ts";
import { mostParts } from "../commands/sweep.ts";
import { messageOf, SweepError } from "./sweep-error.ts";

const format = "lightcone-sweep-part";
const version = 1;

const identity = z.object({
  /** The name of the module's file, without its folder. */
  module: z.string().regex(/^[^/\0]+$/),
  export: z.string(),
  /** A hash of the code. */
  code: z.string(),
  /** The seeds of the whole sweep. */
  from: z.int(),
  count: z.int().positive(),
  /** A hash of the results of the first seeds of the whole sweep. */
  sample: z.string(),
});

/** All parts of one sweep have the same identity. */
export type Identity = Readonly<z.infer<typeof identity>>;

export type PartFile = { readonly sweep: Identity; readonly part: Part; readonly summary: Summary };

const header = z.object({ format: z.literal(format), version: z.unknown() });
const content = z.object({
  version: z.literal(version),
  sweep: identity,
  part: z
    .object({ number: z.int().positive(), total: z.int().max(mostParts) })
    .refine(({ number, total }) => number <= total),
  summary: z.looseObject({}),
  checksum: z.string(),
});

/** A hash of the values in a file. It does not depend on spaces or on the order of keys. */
export function checksumOf({ sweep, part, summary }: PartFile): string {
  const text = JSON.stringify([identity.parse(sweep), part.number, part.total]);
  const sorted = summaryToJson(merge(emptySummary, summary));
  return createHash("sha256").update(text).update(sorted).digest("hex").slice(0, 32);
}

/** The text has no time and no name of a machine, so a repeated part has the same bytes. */
export function partToJson(file: PartFile): string {
  const summary: unknown = JSON.parse(summaryToJson(file.summary));
  return `${JSON.stringify({ format, version, ...file, summary, checksum: checksumOf(file) })}\n`;
}

/** Whether a text begins like the summary of a whole sweep. */
export const isWholeSummary = (text: string): boolean => /^\s*\{\s*"format":\s*"lightcone-sweep"/.test(text);

/** Reads the text of a part. Throws a `SweepError` that names the file. */
export function partFromJson(text: string, name: string): PartFile {
  const refusal = (reason: string) => new SweepError(`${name} ${reason}`);
  const again = "Copy the file again, or delete it and repeat its part.";
  if (isWholeSummary(text)) throw refusal("is the summary of a whole sweep, not a part. Leave it out.");
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    throw refusal(`${text.trim() === "" ? "is empty" : "is cut off or is not JSON"}. ${again}`);
  }
  const found = header.safeParse(data).data;
  if (found === undefined) throw refusal("was not written by `sweep --part`. Leave it out.");
  if (typeof found.version === "number" && found.version !== version)
    throw refusal(
      `has version ${found.version}, but this release reads only version ${version}. Merge with the release that wrote it.`,
    );
  const read = content.safeParse(data);
  if (!read.success) throw refusal(`is damaged at "${read.error.issues[0]?.path.join(".")}". ${again}`);
  let file: PartFile;
  try {
    const { sweep, part, summary } = read.data;
    file = { sweep, part, summary: summaryFromJson(JSON.stringify(summary)) };
  } catch (error) {
    throw refusal(`has a damaged summary. ${again}\n  ${messageOf(error)}`);
  }
  if (checksumOf(file) !== read.data.checksum)
    throw refusal(`has changed since it was written: its checksum is wrong. ${again}`);
  return file;
}
