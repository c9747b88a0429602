import { textsOf, type Course, type LessonIR } from "@lightcone/mdx";
import {
  anchorProblems,
  assignmentProblems,
  courseProblems,
  labProblems,
  settingWarnings,
  readablePart,
  readingProblems,
  type CourseReader,
  type References,
} from "@lightcone/mdx/load";
import type { Problem } from "../course/problem.ts";
import { guessProblems } from "./fair-options.ts";
import { findUnloadedBibliographies } from "./unloaded-bibliographies.ts";

/** The problems that belong to no single lesson: those that a build of the site finds, and editorial rules about the whole course. */
export async function problemsBetween(reader: CourseReader): Promise<readonly Problem[]> {
  const [table, cited] = await Promise.all([reader.course(), reader.references()]);
  const course = readablePart(table);
  const references = readablePart(cited);
  if (!course || !references) return readingProblems(table, cited);
  const drafts = await reader.drafts();
  const entries = textsOf(course);
  const loaded = await Promise.all(entries.filter(({ slug }) => !drafts.includes(slug)).map(reader.lesson));
  const texts = loaded.flatMap((lesson) => (lesson.ok ? [lesson.value] : []));
  const partial = loaded.flatMap((lesson) => (lesson.ok ? [] : (readablePart<LessonIR>(lesson) ?? [])));
  const isComplete = table.ok && cited.ok && texts.length === entries.length; // a draft or an unreadable lesson may cite any work
  const labs = (await Promise.all((course.labs ?? []).map(reader.lab))).flatMap((lab) =>
    lab.ok ? [lab.value] : [],
  );
  const theme = await reader.theme();
  return [
    ...(theme.ok ? [] : theme.problems),
    ...courseProblems(course, texts, references, reader.nameOf),
    ...anchorProblems(course, texts, partial),
    ...assignmentProblems(course, [...texts, ...partial], labs, reader.nameOf("course.json")),
    ...(await settingWarnings(reader, [...texts, ...partial])),
    ...(await findUnloadedBibliographies(reader, course, [...texts, ...partial])),
    ...labProblems(course, labs, texts, reader.nameOf("course.json")),
    ...(isComplete && course.rules?.unusedReferences
      ? uncitedWorks(course, texts, references, reader.nameOf)
      : []),
    ...(isComplete && course.rules?.fairOptions ? guessProblems(texts, reader.nameOf("course.json")) : []),
  ];
}

function uncitedWorks(
  { syllabus }: Course,
  lessons: readonly LessonIR[],
  { works, definitions, claims, furtherReading }: References,
  nameOf: CourseReader["nameOf"],
): Problem[] {
  const cited = new Set([
    ...lessons.flatMap(({ mentions }) =>
      mentions.filter(({ element }) => element === "Cite").map(({ id }) => id),
    ),
    ...definitions.flatMap(({ source }) => source ?? []),
    ...furtherReading,
    ...(syllabus?.weeks ?? []).flatMap(({ paper }) => paper ?? []),
  ]);
  const claimed = claims.map(({ source }) => source.title.toLowerCase());
  return works
    .filter(
      ({ id, title }) => !cited.has(id) && !claimed.some((each) => each.startsWith(title.toLowerCase())),
    )
    .map(({ id }) => ({
      file: nameOf("bibliography.json"),
      line: 1,
      column: 1,
      message: `nothing cites the work \`${id}\``,
      hint: `Cite it, remove it, or list it in ${nameOf("further-reading.json")}.`,
    }));
}
