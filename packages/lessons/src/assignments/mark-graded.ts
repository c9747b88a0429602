/** An assignment makes its exercises and labs graded, so that nobody has to edit their files. */
import { gradedProblems } from "../exercises/graded.ts";
import type { Course, LessonIR } from "../text/ir.ts";
import type { Lab } from "../labs/types.ts";
import { positionOf, remember } from "../diagnostics/positions.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { ownerOf } from "./tasks.ts";

const secretNames = ({ assignments = [] }: Course, key: "exercises" | "labs") =>
  assignments.flatMap((assignment) => (assignment.showSolutions ? [] : Object.keys(assignment[key])));

/** Whether an assignment keeps the solution of an exercise off the site. */
export const isGradedIn = (course: Course, slug: string, exercise: string): boolean =>
  secretNames(course, "exercises").includes(`${slug}/${exercise}`);

/** The lesson with its assigned exercises marked, or the reasons why it would not work without their solutions. */
export function markGradedExercises(loaded: Loaded<LessonIR>, course: Loaded<Course>): Loaded<LessonIR> {
  if (!loaded.ok) return loaded;
  const { slug, file, cells, exercises: written } = loaded.value;
  const exercises = written.map((each) =>
    course.ok && isGradedIn(course.value, slug, each.id) ? { ...each, isGraded: true } : each,
  );
  const problems = gradedProblems(file, cells, exercises);
  if (problems.length > 0) return { ok: false, problems };
  if (exercises.every((each) => written.includes(each))) return loaded;
  const value = { ...loaded.value, exercises };
  remember(value, (path) => positionOf(loaded.value, ...path));
  return { ...loaded, value };
}

/** The reference of a stage contains all earlier stages, so one assigned stage makes the whole lab graded. */
export const markGradedLab = (loaded: Loaded<Lab>, course: Loaded<Course>): Loaded<Lab> =>
  loaded.ok && course.ok && secretNames(course.value, "labs").map(ownerOf).includes(loaded.value.name)
    ? { ...loaded, value: { ...loaded.value, isGraded: true } }
    : loaded;
