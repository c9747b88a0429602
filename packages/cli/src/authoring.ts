/** The entry point `lightcone/authoring`. */
export type { Installation } from "./installation.ts";
export {
  type CheckContext,
  checkLesson,
  createTypeCheck,
  type Outcome,
  recordLesson,
  type TypeCheck,
} from "@lightcone/authoring/check";
export { findCourse, findRoot, formatProblem, type Problem } from "@lightcone/authoring/course";
export { loadCourse, loadLesson, type Loaded } from "@lightcone/authoring/load";
export * from "./node/index.ts";
export { main as lightcone } from "./main.ts";
