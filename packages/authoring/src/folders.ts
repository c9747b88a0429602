/** The folders of a clone. The package has its own version of this module. */
import { createRequire } from "node:module";
import { join } from "node:path";

/** The course that comes with Lightcone. */
export const course = join(
  createRequire(import.meta.url).resolve("@lightcone/authoring"),
  "../../../../content",
);
