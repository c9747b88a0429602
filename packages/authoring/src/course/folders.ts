/** The folders of a clone. The package has its own version of this module. */
import { join } from "node:path";
import { findRoot } from "./course-files.ts";

/** The course that comes with Lightcone. This module runs from the sources and from the built command, at different depths. */
export const course = join(findRoot(import.meta.dirname) ?? "", "content");

export const guides = join(course, "../docs");
