/** Checks that the API reference has an example for every function that the lessons import. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { compiled, site } from "@lightcone/site-builder/folders";
import { missingExamples } from "@lightcone/site-builder/reference";

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path));
const lessons = ["opening", "lessons"]
  .flatMap((folder) => filesIn(join(site, "../../content", folder)))
  .filter((path) => /\.(?:mdx|ts)$/.test(path) && !path.includes(".test."))
  .filter((path) => !path.endsWith("claims.ts")) // readers never see this code
  .map((path) => readFileSync(path, "utf8"));
const reference = JSON.parse(readFileSync(join(compiled.files, "generated/reference.json"), "utf8"));
const missing = missingExamples(reference, lessons);
for (const problem of missing) console.error(problem);
if (missing.length > 0) process.exitCode = 1;
