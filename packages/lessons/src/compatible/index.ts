/** The released names of `lightcone/lessons`. This list is frozen: only its paths may change. */
export { labSlug, sumOfPoints } from "@lightcone/notebook/exercises";
export { inputId } from "@lightcone/notebook/inputs";
export { ownerOf, type Task, tasksOf } from "../assignments/tasks.ts";
export {
  type BibliographyReading,
  inListOrder,
  readBibliography,
  type Work,
} from "../bibliography/bibliography.ts";
export { type CourseReading, readCourse } from "../course/course.ts";
export {
  type CourseLesson,
  findLesson,
  findRenamedLesson,
  findSuccessors,
  languageOf,
  neighbors,
  textsOf,
} from "../model/contents.ts";
export { type Definition, type GlossaryReading, readGlossary } from "../references/glossary.ts";
export { toKebabCase } from "../syntax/names.ts";
export { needProblems, pathProblems } from "../course/order.ts";
export { type ClaimsReading, readClaims, type RecordedClaim } from "../references/recorded-claims.ts";
export {
  anchorsOf,
  type FormerLesson,
  formerLessonsOf,
  movedAnchors,
  successorsIn,
} from "../model/successors.ts";
export { writtenProblemsOf } from "../course/written-problems.ts";
export { didYouMean } from "../diagnostics/nearest.ts";
export { isError } from "../diagnostics/problem.ts";
export {
  ancestorsOf,
  exerciseTest,
  piecesOf,
  publishedCode,
  publishedSolution,
} from "../model/lesson-code.ts";
export { type Mentioned, mentionsAsText } from "../exercises/mentions-as-text.ts";
export type {
  ExerciseSource,
  LessonExercise,
  LessonQuestion,
  NumberRange,
  QuestionOption,
  RightAnswer,
  WrongAnswer,
  ExerciseFiles,
} from "../model/exercises.ts";
export { targetKey } from "../model/addresses.ts";
export { isIncluded, type Reuse } from "../model/reuse.ts";
export { plantedBugs } from "../labs/bugs.ts";
export { labNames } from "../labs/names.ts";
export type { Lab, LabStage } from "../labs/types.ts";
export { type Combination, combinationsOf } from "../text/choices.ts";
export type {
  Assignment,
  Course,
  CourseOptions,
  Element,
  Heading,
  LessonCell,
  LessonDrill,
  LessonInput,
  LessonIR,
  LessonLink,
  LessonPicture,
  LessonProblem,
  Mention,
  Notation,
  Position,
  ProseNumber,
  Textbook,
  Week,
} from "../model/ir.ts";
export { linkProblems } from "../text/links.ts";
export { type Known, unknownMentions } from "../text/mentions.ts";
export { type LessonReading, parseLesson } from "../lesson/parse-lesson.ts";
