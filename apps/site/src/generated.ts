import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { address } from "./address.ts";

/**
 * The address of a generated file that a page loads on demand. It contains a hash of the file, so that browsers never use an old
 * version from their cache, and an open page notices a new version in development. In an export, the hash is part of the file's name
 * (the builder's `versioned-files.ts`), because a host ignores the query and would give a new file to an old page.
 */
export async function generated(path: Generated): Promise<string> {
  const mark = await markOf(path);
  const at = address(`/generated/${path}`);
  return process.env["LIGHTCONE_EXPORT"] ? at.replace(/\.\w+$/, `.${mark}$&`) : `${at}?${mark}`;
}

type Generated = "sandbox/index.html" | "doors.json";

/** The hash of a generated file. */
export async function markOf(path: Generated): Promise<string> {
  const folder =
    process.env["LIGHTCONE_GENERATED"] ?? join(/* turbopackIgnore: true */ process.cwd(), "public/generated");
  const text = await readFile(/* turbopackIgnore: true */ join(/* turbopackIgnore: true */ folder, path));
  return createHash("sha256").update(text).digest("hex").slice(0, 12);
}
