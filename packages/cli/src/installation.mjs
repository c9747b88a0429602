// @ts-check
/** The places of the other parts of Lightcone in this repository. The package `lightcone` has its own version of this module. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { standardLibrary } from "../../authoring/src/course-files.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** The folder of the site, with its scripts and the compiled pages. */
export const siteFolder = () => join(root, "apps/site");

/** @type {import("./installation.ts").Installation} */
export const installation = {
  version: JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version,
  template: fileURLToPath(new URL("../template", import.meta.url)),
  course: join(root, "content"),
  library: standardLibrary,
  loadSite: () => import(pathToFileURL(join(siteFolder(), "scripts/course.mjs")).href),
};
