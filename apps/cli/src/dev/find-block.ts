/** Finds the file and the code of a cell, a starter or a solution. */
import type { StarterTask } from "@lightcone/authoring/check";
import { isError, isIncluded, labNames, toLabSlug, textsOf } from "@lightcone/mdx";
import type { CourseLesson, LessonProblem } from "@lightcone/mdx";
import type { Block } from "@lightcone/mdx/blocks";
import type { CourseFolder } from "@lightcone/mdx/course-folder";
import { openCourse, type CourseReader } from "@lightcone/mdx/load";

type Found = {
  /** From the folder of the course. */
  readonly path: string;
  /** The first line of a cell's code; null if the block is the whole file. */
  readonly line: number | null;
  readonly source: string;
  /** For a starter, its task and the code that solves it. */
  readonly starter?: { readonly task: StarterTask; readonly solutions: readonly string[] };
};

/** A block, or the reason why it cannot be saved. `builtIn` is the folder of the course that comes with Lightcone. */
export async function findBlock(
  folder: CourseFolder,
  builtIn: string,
  block: Block,
): Promise<Found | string> {
  const reader = openCourse(folder, undefined, undefined, builtIn);
  const course = await reader.course();
  if (!course.ok) return mistakeIn(course.problems);
  const entry = textsOf(course.value).find(({ slug }) => slug === block.lesson);
  if (entry !== undefined)
    return isIncluded(entry.path) ? copyFirst(entry.slug) : inLesson(reader, entry, block);
  const names = labNames(course.value);
  const place = names.map(toLabSlug).indexOf(block.lesson);
  const path = course.value.labs?.[place];
  if (path === undefined) return `The course has no lesson or lab “${block.lesson}”. Load the page again.`;
  return isIncluded(path) ? copyFirst(`lab ${names[place]}`) : inLab(reader, path, block);
}

const copyFirst = (name: string) =>
  `This page comes with Lightcone. Make your own copy first, with “lightcone copy ${name}”.`;

async function inLesson(
  reader: CourseReader,
  entry: CourseLesson,
  { id, part }: Block,
): Promise<Found | string> {
  const lesson = await reader.lesson(entry);
  if (!lesson.ok) return mistakeIn(lesson.problems);
  const { file, cells, exercises } = lesson.value;
  const isGone = `${file} has no ${part === "cell" ? "cell" : "exercise"} “${id}”. Restore it, or copy your code.`;
  if (part === "cell") {
    const cell = cells.find((one) => one.id === id);
    return cell ? { path: entry.path, line: cell.position.line, source: cell.source } : isGone;
  }
  const exercise = exercises.find((one) => one.id === id);
  if (exercise === undefined) return isGone;
  const found = {
    path: exercise[part].file.slice(reader.nameOf("").length),
    line: null,
    source: exercise[part].text,
  };
  if (part === "solution") return found;
  return {
    ...found,
    starter: { task: { lesson: lesson.value, exercise }, solutions: [exercise.solution.text] },
  };
}

async function inLab(reader: CourseReader, folder: string, { part }: Block): Promise<Found | string> {
  const lab = await reader.lab(folder);
  if (!lab.ok) return mistakeIn(lab.problems);
  if (part === "cell") return "A lab has no cells.";
  // The lab itself has the solution only without the comments that divide it into stages.
  const solution = (await reader.text(`${folder}/solution.ts`))!;
  const { start, stages } = lab.value;
  if (part === "solution") return { path: `${folder}/solution.ts`, line: null, source: solution };
  const solutions = [solution, ...stages.map(({ reference }) => reference)];
  return {
    path: `${folder}/start.ts`,
    line: null,
    source: start.text,
    starter: { task: { lab: lab.value }, solutions },
  };
}

export const sentenceOf = ({ message, hint }: LessonProblem): string => `${message}. ${hint}`;

function mistakeIn(problems: readonly LessonProblem[]): string {
  const problem = problems.find(isError) ?? problems[0]!;
  return `${problem.file}:${problem.line}: ${sentenceOf(problem)}`;
}
