/** The entries of `course.json` with `"from": "lightcone"`. One with a path is a copy; one without is included from the package. */
import { z } from "zod";
import { labName } from "../labs/names.ts";
import { isKebabCase, kebabCase } from "../syntax/names.ts";
import { builtInFolder } from "../model/reuse.ts";

export const from = z.literal("lightcone", { error: 'Write `"from": "lightcone"`, or remove the key.' });

const error =
  'Write `"labs"`, a list such as `["labs/queue", { "from": "lightcone", "slug": "raft" }]`, named in lower-case words joined by hyphens.';
const folder = z.string({ error }).refine((path) => isKebabCase(labName(path)), { error });
const lab = z.union(
  [
    folder,
    z
      .strictObject({ from, slug: z.string({ error }).regex(kebabCase, { error }), path: folder.optional() })
      .refine(({ slug, path = slug }) => labName(path) === slug, {
        path: ["path"],
        error: "Name the folder of a lab like its slug.",
      }),
  ],
  { error },
);
type LabEntry = z.infer<typeof lab>;

const folderOf = (entry: LabEntry) =>
  typeof entry === "string" ? entry : (entry.path ?? `${builtInFolder}labs/${entry.slug}`);

export const labEntries = z
  .array(lab, { error })
  .refine((all) => new Set(all.map(folderOf).map(labName)).size === all.length, {
    error: "Give each lab its own name.",
  });

export function labFolders(entries: readonly LabEntry[]) {
  const reusedLabs = entries.filter((entry) => typeof entry !== "string").map(folderOf);
  return { labs: entries.map(folderOf), ...(reusedLabs.length > 0 && { reusedLabs }) };
}

/** Gives an included lesson a provisional path. Only the reader of the course's folder can find its file. */
export const withPath = <Entry extends { slug: string; path?: string | undefined }>(entry: Entry) => ({
  ...entry,
  path: entry.path ?? builtInFolder + entry.slug,
});
