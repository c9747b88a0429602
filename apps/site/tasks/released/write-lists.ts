import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { missingRelease } from "@lightcone/config/releases";

const files = ["released-anchors.json", "released-names.json"] as const;

/**
 * Writes the lists into a folder, unless they already cover these releases. So Git's history is needed only after a release.
 * Returns an error message if Git lacks a release, and then writes nothing.
 */
export async function writeLists(
  folder: string,
  commits: readonly string[],
  print: (line: string) => void,
): Promise<string | null> {
  if (files.every((file) => isDeepStrictEqual(releasesIn(join(folder, file)), commits))) return null;
  const missing = commits.map(missingRelease).find((message) => message !== null);
  if (missing !== undefined)
    return `${files.join(" and ")} are out of date, and were left as they are. ${missing}`;
  print(`Reading ${commits.length} releases from Git. This can take minutes.`);
  const { releasedLists } = await import("./lists.ts"); // most runs need no parser
  const lists = await releasedLists(commits);
  for (const file of files) {
    writeFileSync(join(folder, file), `${JSON.stringify(lists[file], null, 2)}\n`);
    print(`${join(folder, file)} was updated`);
  }
  return null;
}

/** A list that is missing or damaged, as after a merge, covers no release. */
function releasesIn(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, "utf8")).releases;
  } catch {
    return null;
  }
}
