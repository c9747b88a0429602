import { siteMessages, type Translation, translator } from "@lightcone/base";
import { labAnswer, toLabSlug, type DrillTerms } from "@lightcone/cells/exercises";
import type { Assignment, LessonDrill, LessonExercise, LessonIR } from "../model/ir.ts";
import type { Lab, LabStage } from "../labs/types.ts";

/** A part of an assignment that has points: an exercise, a stage of a lab, a whole lab, or a drill. */
export type Task = {
  /** Its key in `course.json`. */
  readonly name: string;
  readonly title: string;
  readonly points: number;
  /** The names of its answer in a receipt. All stages of a lab share one answer. */
  readonly answer: { readonly lesson: string; readonly exercise: string };
} & (
  | { readonly lesson: LessonIR; readonly exercise: LessonExercise }
  | { readonly lab: Lab; readonly stages: readonly LabStage[] }
  | { readonly lesson: LessonIR; readonly drill: LessonDrill; readonly terms: DrillTerms }
);

/** The tasks of an assignment, exercises first. Unknown names are left out: `assignmentProblems` reports them. */
export const tasksOf = (
  assignment: Assignment,
  lessons: readonly LessonIR[],
  labs: readonly Lab[],
  translation?: Translation,
): Task[] => [
  ...Object.entries(assignment.exercises).flatMap(([name, points]) => {
    const lesson = lessons.find(({ slug }) => slug === ownerOf(name));
    const exercise = lesson?.exercises.find(({ id }) => name === `${lesson.slug}/${id}`);
    if (!lesson || !exercise) return [];
    const answer = { lesson: lesson.slug, exercise: exercise.id };
    const written = assignment.writtenNames?.[name] ?? name;
    return [{ name: written, title: exercise.title, points, answer, lesson, exercise }];
  }),
  ...Object.entries(assignment.labs).flatMap(([name, points]) => {
    const lab = labs.find((each) => each.name === ownerOf(name));
    const stage = lab?.stages.find(({ id }) => name === `${lab.name}/${id}`);
    if (!lab || (!stage && name !== lab.name)) return [];
    const t = translator(siteMessages, lab.reuse ? undefined : translation);
    const title = stage
      ? t("assignedStage", { lab: lab.title, number: stage.number, title: stage.title })
      : lab.title;
    const answer = { lesson: toLabSlug(lab.name), exercise: labAnswer };
    return [{ name, title, points, answer, lab, stages: stage ? [stage] : lab.stages }];
  }),
  ...Object.entries(assignment.drills ?? {}).flatMap(([name, terms]) => {
    const lesson = lessons.find(({ slug }) => slug === ownerOf(name));
    const drill = lesson?.drills?.find(({ id }) => name === `${lesson.slug}/${id}`);
    if (!lesson || !drill) return [];
    const answer = { lesson: lesson.slug, exercise: drill.id };
    const written = assignment.writtenNames?.[name] ?? name;
    return [{ name: written, title: drill.title, points: terms.points, answer, lesson, drill, terms }];
  }),
];

/** The slugs of the lessons with tasks of an assignment. */
export const assignedSlugs = ({ exercises, drills }: Assignment): string[] =>
  Object.keys({ ...exercises, ...drills }).map(ownerOf);

/** The slug of the lesson, or the name of the lab, in the name of a task. */
export const ownerOf = (name: string): string => name.split("/")[0]!;
