/** The folders of a clone. The package has its own version of this module. */
import { createRequire } from "node:module";
import { join } from "node:path";

export const root = join(createRequire(import.meta.url).resolve("@lightcone/cli/package.json"), "../../..");
export const template = join(root, "apps/cli/template");
export const course = join(root, "content");
