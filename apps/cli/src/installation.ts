import { readFileSync } from "node:fs";
import { join } from "node:path";
import { builtFile } from "@lightcone/authoring/built";
import { course, root, template } from "./folders.ts";
import { sourceOf } from "./new/source.ts";
import type { Site } from "./site/site.ts";

/** The parts of Lightcone outside this package. This repository and the package `lightcone` have them in different places. */
export type Installation = {
  readonly version: string;
  /** A hash of the compiled code. Results are cached under it, and not at all without it. */
  readonly build?: string | undefined;
  /** The tarball or git address from which Lightcone was installed. */
  readonly source?: string | undefined;
  /** The folder with the files that the command `new` copies. */
  readonly template: string;
  /** The folder of the course that comes with Lightcone. */
  readonly course: string;
  /** The module with the library of the cells, for courses without an own one. */
  readonly library: string;
  loadSite(): Promise<Site>;
};

/** The build defines it. */
declare const BUILD_HASH: string | undefined;

export const installation: Installation = {
  version: (JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string }).version,
  build: typeof BUILD_HASH === "string" ? BUILD_HASH : undefined,
  source: sourceOf(root),
  template,
  course,
  get library() {
    return builtFile("library");
  },
  loadSite: () => import("@lightcone/site-builder"),
};
