// @ts-check
/** Exports the site of a course to `out/`, or to the folder given on the command line. */
import { join } from "node:path";
import { exportCourse } from "../src/export/export-course.mjs";
import { site } from "../src/folders.mjs";
import { printSizes } from "../src/export/measure.mjs";
import { step } from "./step.mjs";

const out = join(site, process.argv[2] ?? "out");

const basePath = process.env.LIGHTCONE_BASE_PATH ?? "";
if (!/^(\/[^/\s]+)*$/.test(basePath)) {
  console.error(`LIGHTCONE_BASE_PATH is "${basePath}": write it like /course, or leave it out.`);
  process.exit(1);
}

await exportCourse({ folder: process.env.LIGHTCONE_COURSE, basePath, out }, step);
await printSizes(out, basePath);
