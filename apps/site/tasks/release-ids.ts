/** Appends the new ids of our course to the list of released ones. This is a step of each release. */
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { loadWhole, openCourse } from "@lightcone/mdx/load";
import { listIds, readReleasedIds, releasedIdsFile } from "../src/released-ids.ts";
import { report } from "../src/report.ts";

const whole = await loadWhole(openCourse(join(import.meta.dirname, "../../../content")));
if (!whole.ok) throw new Error(report(whole.problems));
const known = new Set(readReleasedIds().map(({ slug, kind, id }) => `${slug} ${kind} ${id}`));

function append(slug: string, kind: string, ids: readonly string[]) {
  const added = [...new Set(ids)].filter((id) => !known.has(`${slug} ${kind} ${id}`));
  if (added.length > 0) appendFileSync(releasedIdsFile, `${slug} ${kind} ${added.join(" ")}\n`);
}

for (const lesson of whole.value.texts)
  for (const [kind, ids] of Object.entries(listIds(lesson))) append(lesson.slug, kind, ids);
for (const { name, stages } of whole.value.labs) {
  const ids = stages.map(({ id }) => id);
  append(name, "stage", ids);
}
