import type { Lab } from "../labs/types.ts";
import type { LessonIR } from "../model/ir.ts";
import { findCourseImports, listPublishedParts, type PublishedParts } from "../model/published.ts";

/** The course's own modules that readers need for these lessons and labs. The others may hold the data of hidden tests. */
export function listPublishedModules(lessons: readonly LessonIR[], labs: readonly Lab[]): string[] {
  const parts = [...lessons.map(listPublishedParts), ...labs.map(listLabParts)];
  return [...new Set(parts.flatMap(findCourseImports))].sort();
}

function listLabParts({ isGraded, overview, start, tests, stages }: Lab): PublishedParts {
  const code = [start.text, ...Object.values(tests.files)];
  if (!isGraded) code.push(...stages.map(({ reference }) => reference));
  const texts = [overview.text, ...stages.flatMap(({ task, hints }) => [task.text, ...hints])];
  return { code, texts, allowed: tests.imports };
}
