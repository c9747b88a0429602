import { textsOf, type LessonIR } from "@lightcone/mdx";
import { listPublishedModules, readablePart, type CourseReader } from "@lightcone/mdx/load";
import { loaded } from "../command/command.ts";
import { moduleFilesOf } from "../course/module-files.ts";
import { compileModules } from "../modules/module-types.ts";

/**
 * The course's modules that the page of a lesson cannot import, because the site leaves them out. The lesson itself counts as
 * published even if it is a draft by now.
 */
export async function findHiddenModules(reader: CourseReader, lesson: LessonIR): Promise<string[]> {
  const files = moduleFilesOf(reader);
  if (files === null) return [];
  const imported = await listImportedModules(reader, lesson);
  const others = [...files.entries.keys()].filter((name) => !imported.includes(name));
  if (others.length === 0) return [];
  // The site also has the modules that its modules import, if only for their types.
  const sources = compileModules(files).sources;
  const reached = imported.flatMap((name) => sources.get(name)?.modules ?? []);
  return others.filter((name) => !reached.includes(name));
}

/** A mistake in another lesson or lab does not stop grading. */
async function listImportedModules(reader: CourseReader, lesson: LessonIR): Promise<string[]> {
  const course = loaded(await reader.course());
  const drafts = await reader.drafts();
  const entries = textsOf(course).filter(({ slug }) => !drafts.includes(slug));
  const lessons = await Promise.all(entries.map(reader.lesson));
  const labs = await Promise.all((course.labs ?? []).map(reader.lab));
  return listPublishedModules(
    [lesson, ...lessons.flatMap((each) => readablePart<LessonIR>(each) ?? [])],
    labs.flatMap((each) => (each.ok ? [each.value] : [])),
  );
}
