/** `npm run manual [-- SLUG ...]` records the outputs of these guides, or of all, and then checks them. */
import { basename } from "node:path";
import { builtFile } from "../../src/built/built.ts";
import { courseCache } from "../../src/course/course-cache.ts";
import { course, guides as folder } from "../../src/course/folders.ts";
import { openGuides } from "./guides.ts";

const build = builtFile("library"); // its path has the hash of the sources
const guides = await openGuides(folder, courseCache(course, build) ?? undefined);
const chosen = process.argv.slice(2).map((name) => basename(name, ".md"));
const unknown = chosen.find((slug) => !guides.slugs.includes(slug));
if (unknown !== undefined) {
  console.error(`The manual has no guide "${unknown}". Its guides are ${guides.slugs.join(", ")}.`);
  process.exit(2);
}

for (const slug of chosen.length > 0 ? chosen : guides.slugs) {
  const problems = new Set([...(await guides.record(slug)), ...(await guides.check(slug))]);
  console.log([`${problems.size === 0 ? "✓" : "✗"} ${slug}`, ...problems].join("\n"));
  if (problems.size > 0) process.exitCode = 1;
}
await guides.close();
