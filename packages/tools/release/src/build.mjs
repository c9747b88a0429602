// @ts-check
/** Makes the package in the folder `dist`. The site must be compiled already; the target `package` of this project does both. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buildDeclarations } from "./declarations.mjs";
import { buildLibrary } from "./library.mjs";
import { writeAllNotices } from "./notices.mjs";
import { made } from "./places.mjs";
import { copyCourse, copySite, copyTemplate } from "./site.mjs";

await rm(made.dist, { recursive: true, force: true });
await mkdir(made.dist);
// On the branch `release`, git must not change the line endings of built files.
await writeFile(join(made.dist, ".gitattributes"), "* -text\n");
await timed("declarations", buildDeclarations); // first, because the source maps of the modules name its sources
const ofLibrary = await timed("modules", buildLibrary);
const ofSite = await timed("site", copySite);
await timed("course", copyCourse);
await timed("templates", copyTemplate);
await timed("licenses", () => writeAllNotices([...ofLibrary, ...ofSite]));

/**
 * @template Result
 * @param {string} name
 * @param {() => Result | Promise<Result>} work
 */
async function timed(name, work) {
  const begun = performance.now();
  const result = await work();
  console.log(`${name}: ${((performance.now() - begun) / 1000).toFixed(1)} s`);
  return result;
}
