/** Checks a lecturer's private notes, which the published lesson lacks. */
import { isIncluded, type CourseLesson, type LessonIR } from "@lightcone/mdx";
import { openCourse, readablePart, readingProblems, type CourseReader } from "@lightcone/mdx/load";
import { formatProblem, type Problem } from "../course/problem.ts";
import { course as builtIn } from "../course/folders.ts";

/** The notes are in the lesson, or in a shared part that it imports. */
const mayHaveNotes = /data-slide|\.mdx?["']/;

/** The problems that the lesson has only in its author's preview. `known` are those of the published lesson. */
export async function privateNoteProblems(
  reader: CourseReader,
  entry: CourseLesson,
  known: readonly Problem[],
  problemsOf: (lesson: LessonIR) => Promise<readonly Problem[]>,
): Promise<Problem[]> {
  if (isIncluded(entry.path) || !mayHaveNotes.test((await reader.text(entry.path)) ?? "")) return [];
  const shownAs = reader.nameOf("").replace(/\/$/, "");
  const previewed = await openCourse(reader.folder, undefined, shownAs, builtIn, true).lesson(entry);
  const lesson = readablePart(previewed);
  const problems = [...readingProblems(previewed), ...(lesson ? await problemsOf(lesson) : [])];
  const reported = new Set(known.map(formatProblem));
  return problems.filter((problem) => !reported.has(formatProblem(problem)));
}
