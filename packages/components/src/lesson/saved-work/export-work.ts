import { offerFile } from "../../ui/offer-file.ts";
import { postponeReminder } from "../../session/saved-work/copies.ts";
import { studentNameIn } from "../../session/saved-work/student-name.ts";
import type { Work } from "../../session/saved-work/work.ts";
import { writeWorkFile } from "../../session/saved-work/write-work-file.ts";

/** Downloads all saved work as one file. This code comes with the page, because unsaved work must not depend on the network. */
export async function exportWork(everything: () => Promise<Work>): Promise<void> {
  const now = new Date();
  const work = await everything();
  const student =
    studentNameIn(work.answers)
      .slice(0, 50)
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const name = ["lightcone-saved-work", now.toISOString().slice(0, 10), ...student].join("-");
  offerFile(`${name}.json`, writeWorkFile(work, now), "application/json");
  postponeReminder(now.getTime());
}
