import type { Site } from "./site/site.ts";

/** The parts of Lightcone outside this package. This repository and the package `lightcone` have them in different places. */
export type Installation = {
  /** The version that a new course depends on. */
  readonly version: string;
  /** A hash of the compiled code. Results are cached under it, and not at all without it. */
  readonly build?: string | undefined;
  /** The tarball or git address from which Lightcone was installed. A new course then depends on it instead. */
  readonly source?: string | undefined;
  /** The folder with the files that the command `new` copies. */
  readonly template: string;
  /** The folder of the course that comes with Lightcone. */
  readonly course: string;
  /** The module with the library of the cells, for courses without an own one. */
  readonly library: string;
  loadSite(): Promise<Site>;
};
