// @ts-check
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The root of the workspace, which is also the folder of the package `lightcone`. */
export const root = fileURLToPath(new URL("../../../..", import.meta.url));

const dist = join(root, "dist");

/** The folders of the package `lightcone`. */
export const made = {
  dist,
  /** The compiled modules. */
  lib: join(dist, "lib"),
  /** Their type declarations. */
  types: join(dist, "types"),
  /** The sources, so that an editor can open the definition of a name. */
  sources: join(dist, "sources"),
  /** Packages that only the compiled modules use, and that cannot be part of them. */
  packages: join(dist, "node_modules"),
  /** The compiled site. */
  site: join(dist, "site"),
  /** The course of this repository. */
  course: join(dist, "course"),
  /** The files that the command `new` copies. */
  template: join(dist, "template"),
};
