import { textsOf, type Course, type LessonIR } from "@lightcone/lessons";
import {
  assignmentProblems,
  courseProblems,
  labProblems,
  settingWarnings,
  type CourseReader,
  type References,
} from "@lightcone/lessons/load";
import type { Problem } from "../course/problem.ts";
import { guessProblems } from "./fair-options.ts";

/** The problems that belong to no single lesson: those that a build of the site finds, and editorial rules about the whole course. */
export async function problemsBetween(reader: CourseReader): Promise<readonly Problem[]> {
  const [course, references] = await Promise.all([reader.course(), reader.references()]);
  if (!course.ok) return course.problems;
  if (!references.ok) return references.problems;
  const drafts = await reader.drafts();
  const entries = textsOf(course.value);
  const loaded = await Promise.all(entries.filter(({ slug }) => !drafts.includes(slug)).map(reader.lesson));
  const texts = loaded.flatMap((lesson) => (lesson.ok ? [lesson.value] : []));
  const isComplete = texts.length === entries.length; // a draft or an unreadable lesson may cite any work
  const labs = (await Promise.all((course.value.labs ?? []).map(reader.lab))).flatMap((lab) =>
    lab.ok ? [lab.value] : [],
  );
  const theme = await reader.theme();
  return [
    ...(theme.ok ? [] : theme.problems),
    ...courseProblems(course.value, texts, references.value, reader.nameOf),
    ...assignmentProblems(course.value, texts, labs, reader.nameOf("course.json")),
    ...(await settingWarnings(reader, texts)),
    ...labProblems(course.value, labs, texts, reader.nameOf("course.json")),
    ...(isComplete && course.value.rules?.unusedReferences
      ? uncitedWorks(course.value, texts, references.value, reader.nameOf)
      : []),
    ...(isComplete && course.value.rules?.fairOptions
      ? guessProblems(texts, reader.nameOf("course.json"))
      : []),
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
