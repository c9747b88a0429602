/** A check must not conclude anything from the parts of `course.json` that could not be read. */
import type { Course } from "./ir.ts";

/** Whether these settings, such as `assignments.id`, were read as the author wrote them. */
export const isIntact = (course: Course, ...settings: readonly string[]): boolean =>
  settings.every((setting) =>
    (course.gaps ?? []).every((gap) =>
      setting.split(".").some((key, depth) => depth < gap.length && gap[depth] !== key),
    ),
  );

/** Whether the file is so far from JSON that any value may have been misread. */
export const isGuessed = (course: Course): boolean => (course.gaps ?? []).some((gap) => gap.length === 0);

/** The beginning of a text that takes the place of a missing one. */
export const standIn = "unnamed-";

export const isStandIn = (course: Course, name: string): boolean =>
  course.gaps !== undefined && name.startsWith(standIn);

/** Whether the names and the files of all lessons are known. */
export const knowsAllLessons = (course: Course): boolean =>
  ["slug", "formerSlugs", "path", "from"].every((key) =>
    isIntact(course, `opening.${key}`, `parts.lessons.${key}`),
  );

export const knowsLanguages = (course: Course): boolean =>
  isIntact(course, "language", "opening.language", "parts.lessons.language");

/** It stands for a course whose table of contents cannot be read at all. */
export const unknownCourse: Course = {
  title: "",
  description: "",
  opening: null,
  parts: [],
  paths: [],
  gaps: [[]],
};
