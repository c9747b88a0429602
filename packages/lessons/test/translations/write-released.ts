/** `npm run generate` runs this, so that the tests of released messages need no Git. */
import { writeFileSync } from "node:fs";
import { latestRelease, missingRelease } from "@lightcone/config/releases";
import { releasedFile, shapesInHistory } from "./released.ts";

// The list changes only with a release, so a contributor without the history loses nothing.
if (missingRelease(latestRelease.commit) === null)
  writeFileSync(releasedFile, `${JSON.stringify(await shapesInHistory(), null, 2)}\n`);
