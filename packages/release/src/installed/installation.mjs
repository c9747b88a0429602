// @ts-check
/** The places of the other parts of Lightcone in the package. All compiled modules that use this one are in `dist/lib`. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { sourceOf } from "./source.mjs";

/** @param {string} path */
const located = (path) => fileURLToPath(new URL(path, import.meta.url));

export const installation = {
  version: JSON.parse(readFileSync(located("../../package.json"), "utf8")).version,
  source: sourceOf(located("../..")),
  template: located("../template"),
  course: located("../course"),
  library: located("./library.mjs"),
  loadSite: () => import("@lightcone/site-builder"),
};
