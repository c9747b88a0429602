/** Replaces `folders.ts` of `cli` and of `authoring` in the package, where all compiled modules are in `dist/lib`. */
import { join } from "node:path";

export const root = join(import.meta.dirname, "../..");
export const template = join(root, "dist/template");
export const course = join(root, "dist/course");
export const guides = join(root, "docs");
