import { textsOf } from "../model/contents.ts";
import type { Assignment } from "../model/ir.ts";
import { labName } from "../labs/names.ts";
import type { CourseReader } from "./reader.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { assignmentProblems } from "../assignments/assignment-problems.ts";
import { assignedSlugs, ownerOf, tasksOf, type Task } from "../assignments/tasks.ts";

/** The tasks of one of the course's assignments. It reads only their lessons and labs. */
export async function loadTasks(reader: CourseReader, assignment: Assignment): Promise<Loaded<Task[]>> {
  const course = await reader.course();
  if (!course.ok) return course;
  const slugs = assignedSlugs(assignment);
  const names = Object.keys(assignment.labs).map(ownerOf);
  const entries = textsOf(course.value).filter(({ slug }) => slugs.includes(slug));
  const folders = (course.value.labs ?? []).filter((folder) => names.includes(labName(folder)));
  const lessons = await Promise.all(entries.map(reader.lesson));
  const labs = await Promise.all(folders.map(reader.lab));
  const read = [valuesOf(lessons), valuesOf(labs)] as const;
  const problems = [
    ...[...lessons, ...labs].flatMap((each) => (each.ok ? [] : each.problems)),
    ...assignmentProblems(course.value, ...read, reader.nameOf("course.json")),
  ];
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, value: tasksOf(assignment, ...read, course.value.translation) };
}

const valuesOf = <Value>(all: readonly Loaded<Value>[]) =>
  all.flatMap((each) => (each.ok ? [each.value] : []));
