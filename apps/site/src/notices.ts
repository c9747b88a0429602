import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Notice } from "@lightcone/site-builder/notices";
import { course } from "./content.ts";

export type Notices = {
  /** The full text of our license. */
  readonly ours: string;
  readonly packages: readonly Notice[];
};

/** The licenses of everything in the site: those that the site builder has collected, and those of the course's own packages. */
export async function readNotices(): Promise<Notices> {
  const { ours, packages } = JSON.parse(
    readFileSync(join(process.cwd(), ".next/notices.json"), "utf8"),
  ) as Notices;
  const all = [
    ...packages,
    ...ofModules(),
    ...[...(await course()).bundles.values()].flatMap((bundle) => bundle.packages),
  ];
  const named = new Map(all.map((notice) => [`${notice.name} ${notice.version}`, notice]));
  return { ours, packages: [...named.keys()].sort().map((name) => named.get(name)!) };
}

/** The packages in the course's modules for cells. */
function ofModules(): Notices["packages"] {
  const folder = process.env["LIGHTCONE_GENERATED"];
  if (folder === undefined) return [];
  const file = join(/* turbopackIgnore: true */ folder, "notices.json");
  if (!existsSync(/* turbopackIgnore: true */ file)) return [];
  return JSON.parse(readFileSync(/* turbopackIgnore: true */ file, "utf8")) as Notices["packages"];
}
