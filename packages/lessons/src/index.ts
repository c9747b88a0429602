export type * from "./text/ir.ts";
export { mentionsAsText, type Mentioned } from "./exercises/mentions-as-text.ts";
export { parseLesson, type LessonReading } from "./text/parse-lesson.ts";
export { readCourse } from "./course/course.ts";
export {
  findLesson,
  findRenamedLesson,
  findSuccessors,
  languageOf,
  neighbors,
  textsOf,
  type CourseLesson,
} from "./model/contents.ts";
export {
  anchorsOf,
  formerLessonsOf,
  movedAnchors,
  successorsIn,
  type FormerLesson,
} from "./course/successors.ts";
export { inListOrder, type Work } from "./course/bibliography.ts";
export type { Definition } from "./course/glossary.ts";
export { readClaims, type RecordedClaim } from "./course/recorded-claims.ts";
export { toKebabCase } from "./course/names.ts";
export { targetKey } from "./files/types.ts";
export { didYouMean } from "./diagnostics/nearest.ts";
export { plantedBugs } from "./labs/bugs.ts";
export { labNames } from "./labs/names.ts";
export type { Lab, LabStage } from "./labs/types.ts";
export { labSlug, sumOfPoints } from "@lightcone/notebook/exercises";
export { inputId } from "@lightcone/notebook/inputs";
export { outlineTests } from "@lightcone/notebook/labs";
export { isError } from "./diagnostics/problem.ts";
export { ownerOf, tasksOf, type Task } from "./assignments/tasks.ts";
export { combinationsOf, type Combination } from "./text/choices.ts";
export { exerciseTest, piecesOf, publishedCode, publishedSolution } from "./exercises/lesson-code.ts";
export { isIncluded, type Reuse } from "./included/reuse.ts";
export { writtenProblemsOf } from "./course/written-problems.ts";
