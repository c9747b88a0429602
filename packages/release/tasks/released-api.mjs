// @ts-check
/** Copies the API report of the latest release from Git, for `npm run generate`. With the copy, the gate needs no history. */
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { latestRelease, missingRelease, readReleasedFile } from "@lightcone/config/releases";

export const file = fileURLToPath(new URL("../released-api.txt", import.meta.url));

export const header = `The report of the release ${latestRelease.commit}. \`npm run generate\` copies it from Git.\n`;

export const releasedApi = () =>
  header + readReleasedFile(latestRelease.commit, "packages/release/api-report.txt").replace(/^.*\n/, "");

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const missing = missingRelease(latestRelease.commit);
  if (missing === null) writeFileSync(file, releasedApi());
  else if (!readFileSync(file, "utf8").startsWith(header)) {
    console.error(`${file} is out of date. ${missing}`);
    process.exitCode = 1;
  }
}
