// @ts-check
/**
 * The gate against unnoticed changes of the public names and types.
 *     node packages/tools/release/src/api/main.mjs          compares them with `api-report.txt`
 *     node packages/tools/release/src/api/main.mjs --write  writes that file (npm run api)
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { declarationsOf, entryPoints } from "@lightcone/cli/entry-points";
import { writeBareDeclarations } from "../declarations.mjs";
import { root } from "../places.mjs";
import { changeOf } from "./change.mjs";
import { reportOf } from "./report.mjs";
import { publishedSentences } from "./sentences.mjs";

const file = join(root, "packages/tools/release/api-report.txt");
// API Extractor would take declarations below `node_modules` for those of another package.
const drafts = join(root, "packages/tools/release/dist");

mkdirSync(drafts, { recursive: true });
const folder = mkdtempSync(join(drafts, "api-"));
try {
  writeBareDeclarations(folder);
  const points = entryPoints().map(({ name, source }) => ({
    name,
    file: declarationsOf(source),
  }));
  const report = reportOf(folder, points);
  const problems = publishedSentences(report);
  if (problems.length === 0 && process.argv.includes("--write")) {
    const isSame = readFileSync(file, "utf8") === report;
    writeFileSync(file, report);
    console.log(isSame ? "The public API is unchanged." : `${file} has changed. Read its diff.`);
  }
  const failure = problems.length > 0 ? problems.join("\n") : changeOf(file, report);
  if (failure !== null) {
    console.error(failure);
    process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true });
}
