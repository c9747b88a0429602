import { findLesson, type LessonIR } from "@lightcone/mdx";
import type { Loaded } from "@lightcone/mdx/load";
import { openCourseAt } from "../src/course/load.ts";

/** Reads the lesson with this slug from the course in a folder. */
export async function loadLesson(path: string, slug: string): Promise<Loaded<LessonIR>> {
  const reader = openCourseAt(path);
  const course = await reader.course();
  if (!course.ok) return course;
  const entry = findLesson(course.value, slug);
  if (!entry) throw new Error(`The course in ${path} has no lesson "${slug}".`);
  return reader.lesson(entry);
}
