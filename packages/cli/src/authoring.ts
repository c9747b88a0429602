/** The entry point `lightcone/authoring`. */
import { main as lightcone } from "./main.ts";

export type { Installation } from "./installation.ts";
export type { CheckContext, CheckContext as Bench } from "@lightcone/authoring/examine";
export { checkLesson, recordLesson, type Outcome } from "@lightcone/authoring/lesson";
export { findCourse, findRoot } from "@lightcone/authoring/course-files";
export { loadCourse, loadLesson, type Loaded } from "@lightcone/authoring/load";
export { formatProblem, type Problem } from "@lightcone/authoring/problem";
export { createTypeCheck, type TypeCheck } from "@lightcone/authoring/type-check";
export * from "./node/index.ts";
export { lightcone };

/** The command under its earlier name, `course`. Without arguments it prints the help, and by default it caches nothing. */
export const main: typeof lightcone = (args, surroundings) =>
  lightcone(args.length === 0 ? ["help"] : args, { cache: null, ...surroundings });
