export type * from "./model/ir.ts";
export { mentionsAsText, type Mentioned } from "./exercises/mentions-as-text.ts";
export { parseLesson, type LessonReading } from "./lesson/parse-lesson.ts";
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
} from "./model/successors.ts";
export { adviseListing, findPieces } from "./diagnostics/unlisted-pieces.ts";
export { inListOrder, type Work } from "./bibliography/bibliography.ts";
export type { Definition } from "./references/glossary.ts";
export { readClaims, type RecordedClaim } from "./references/recorded-claims.ts";
export { readFenceWords } from "./text/fence-words.ts";
export { guideSlugPrefix, toKebabCase } from "./syntax/names.ts";
export { targetKey } from "./model/addresses.ts";
export { didYouMean } from "./diagnostics/nearest.ts";
export { plantedBugs } from "./labs/bugs.ts";
export { labNames } from "./labs/names.ts";
export type { Lab, LabStage } from "./labs/types.ts";
export { toLabSlug, sumPoints } from "@lightcone/cells/exercises";
export { toInputId } from "@lightcone/cells/inputs";
export { outlineTests } from "@lightcone/cells/labs";
export { isError } from "./diagnostics/problem.ts";
export { ownerOf, tasksOf, type Task } from "./assignments/tasks.ts";
export { combinationsOf, type Combination } from "./text/choices.ts";
export {
  exerciseTest,
  lessonRunBy,
  piecesOf,
  publishedCode,
  publishedSolution,
  findFeedbackSource,
} from "./model/lesson-code.ts";
export { selectPublishedVerdicts, usesHiddenSolution } from "./model/published.ts";
export { isIncluded, type Reuse } from "./model/reuse.ts";
export { writtenProblemsOf } from "./course/written-problems.ts";
export { findPreviousStep, listTestedNames } from "./exercises/steps.ts";
