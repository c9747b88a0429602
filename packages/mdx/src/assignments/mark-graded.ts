/** An assignment makes its exercises and labs graded, so that nobody has to edit their files. */
import { gradedProblems } from "../exercises/graded.ts";
import type { Course, LessonIR } from "../model/ir.ts";
import type { Lab } from "../labs/types.ts";
import { withChanges } from "../diagnostics/positions.ts";
import {
  type Loaded,
  readablePart,
  readingProblems,
  type Salvageable,
  withProblems,
} from "../diagnostics/problem.ts";
import { misspellingsOf } from "./assignment-problems.ts";
import { ownerOf } from "./tasks.ts";

const secretNames = ({ assignments = [] }: Course, key: "exercises" | "labs") =>
  assignments.flatMap((assignment) => (assignment.showSolutions ? [] : Object.keys(assignment[key])));

/** Whether an assignment keeps the solution of an exercise off the site. */
export const isGradedIn = (course: Course, slug: string, exercise: string): boolean =>
  secretNames(course, "exercises").includes(`${slug}/${exercise}`);

/** The lesson with its assigned exercises marked, or the reasons why it would not work without their solutions. */
export function markGradedExercises(
  loaded: Salvageable<LessonIR>,
  course: Course,
  courseFile: string,
): Salvageable<LessonIR> {
  const lesson = readablePart(loaded);
  if (lesson === undefined) return loaded;
  const { slug, file, cells, exercises: written } = lesson;
  const exercises = written.map((each) =>
    isGradedIn(course, slug, each.id) ? { ...each, isGraded: true } : each,
  );
  const problems = gradedProblems(file, cells, exercises, (id) =>
    misspellingsOf(id, lesson, course, courseFile),
  );
  const marked = exercises.every((each) => written.includes(each))
    ? lesson
    : withChanges(lesson, { exercises });
  return withProblems(marked, [...readingProblems(loaded), ...problems]);
}

/** The reference of a stage contains all earlier stages, so one assigned stage makes the whole lab graded. */
export const markGradedLab = (loaded: Loaded<Lab>, course: Loaded<Course>): Loaded<Lab> =>
  loaded.ok && course.ok && secretNames(course.value, "labs").map(ownerOf).includes(loaded.value.name)
    ? { ...loaded, value: { ...loaded.value, isGraded: true } }
    : loaded;
