/** A course keeps the content of an included lesson that a release splits: the new lessons follow it, although nobody lists them. */
import { findSuccessors, textsOf, type CourseLesson } from "../model/contents.ts";
import { positionOf, remember, withChanges } from "../diagnostics/positions.ts";
import type { Course } from "../model/ir.ts";
import { withPath } from "../course/included-entries.ts";
import { isIncluded, prefix } from "../model/reuse.ts";

/** These splits are older than `"from": "lightcone"`, so no course has included the undivided lessons. */
const earlySplits = new Map([
  ["system-models", ["safety-and-liveness"]],
  ["crash-stop", ["choosing-timeouts"]],
  ["transactions", ["serializability"]],
  ["raft", ["raft-clients", "etcd"]],
]);

/** The built-in lesson that an entry with `from` means, and then the lessons that were split off it. */
export function originalsOf(entry: CourseLesson, builtIn: Course): readonly CourseLesson[] {
  if (entry.from === undefined) return [];
  const own = entry.slug.startsWith(prefix) ? entry.slug.slice(prefix.length) : entry.slug;
  const names = [own, ...(isIncluded(entry.path) ? [] : (entry.formerSlugs ?? []))];
  return names.flatMap((name) =>
    findSuccessors(builtIn, name).filter(({ slug }) => !earlySplits.get(name)?.includes(slug)),
  );
}

/** Adds the split-off lessons that the course does not list. A copy brings none, because upgrades take nothing out of it. */
export function withSplitLessons(course: Course, builtIn: Course): Course {
  const taken = new Set(textsOf(course).map((entry) => originalsOf(entry, builtIn)[0]));

  function broughtBy(entry: CourseLesson | null): CourseLesson[] {
    if (entry === null || !isIncluded(entry.path)) return [];
    return originalsOf(entry, builtIn).flatMap((original) => {
      if (taken.has(original) || entry.without?.includes(original.slug)) return [];
      taken.add(original);
      const slug = findSuccessors(course, original.slug).length > 0 ? prefix + original.slug : original.slug;
      const brought = withPath({ from: entry.from, slug, isUnlisted: true });
      remember(brought, (inside) => positionOf(entry, ...inside));
      return [brought];
    });
  }

  const parts = course.parts.map((part, place) => ({
    ...part,
    lessons: [
      ...(place === 0 ? broughtBy(course.opening) : []),
      ...part.lessons.flatMap((entry) => [entry, ...broughtBy(entry)]),
    ],
  }));
  return withChanges(course, { parts });
}

/** Puts each split-off lesson that the syllabus lacks into the week of its former lesson. Paths stay, because they limit their time. */
export function withSplitWeeks(course: Course): Course {
  const { syllabus } = course;
  if (syllabus === undefined) return course;
  const planned = new Set(syllabus.weeks.flatMap(({ lessons }) => lessons));
  const weeks = syllabus.weeks.map((week) => {
    const lessons = week.lessons.flatMap((former) => {
      const added = findSuccessors(course, former)
        .filter(({ slug, isUnlisted }) => isUnlisted && !planned.has(slug))
        .map(({ slug }) => slug);
      for (const slug of added) planned.add(slug);
      return [former, ...added];
    });
    const longer = { ...week, lessons };
    remember(longer, (inside) =>
      inside[0] === "lessons"
        ? positionOf(week, "lessons", week.lessons.lastIndexOf(lessons[Number(inside[1])]!))
        : positionOf(week, ...inside),
    );
    return longer;
  });
  return withChanges(course, { syllabus: { ...syllabus, weeks } });
}
