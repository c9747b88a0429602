import { withChanges } from "../diagnostics/positions.ts";
import type { Course } from "../model/ir.ts";
import { withoutWaysTo } from "./endings.ts";

/** The course as if it ended after its first `count` lessons. Tests of how the site is served need no more. */
export function firstLessons(course: Course, count: number): Course {
  const slugs = course.parts.flatMap(({ lessons }) => lessons.map(({ slug }) => slug));
  const removed = slugs.slice(count);
  // A path with an unknown lesson stays, because that is a mistake to report.
  const paths = course.paths.filter(({ lessons }) => !lessons.some((slug) => removed.includes(slug)));
  const removedPaths = course.paths.filter((path) => !paths.includes(path)).map(({ title }) => title);
  const parts = course.parts.map((part) => ({
    ...withoutWaysTo(part, { lesson: removed, lab: [], path: removedPaths }),
    lessons: part.lessons.filter(({ slug }) => !removed.includes(slug)),
  }));
  // A plan for the whole course does not fit a part of it.
  const plans =
    removed.length === 0
      ? {}
      : {
          home: undefined,
          assignments: undefined,
          syllabus: undefined,
          defaultPlan: undefined,
          textbooks: undefined,
        };
  return withChanges(course, {
    ...plans,
    parts: parts.filter(({ lessons }) => lessons.length > 0),
    paths,
  });
}
