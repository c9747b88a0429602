/** `lightcone import FOLDER`. */
import { readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { openCourseAt } from "@lightcone/authoring/load";
import { formatProblem } from "@lightcone/authoring/course";
import { type Course, readCourse, textsOf } from "@lightcone/mdx";
import type { CourseContext } from "../context.ts";
import { addLessons } from "./add-lessons.ts";
import { replaceFile } from "./copies.ts";
import { copyNotes } from "./copy-notes.ts";
import { withoutSubmissions } from "./privacy/submissions.ts";
import { formatNotices, type Notice } from "./report.ts";
import { isInside, listFiles, pathFrom } from "./source/files.ts";
import { readNotes } from "./source/notes.ts";
import { findRoot, readProject } from "./source/project.ts";

/** The exit status is 1 if the course or a note cannot be read, and 2 if the folder cannot be imported. */
export async function importNotes(
  { path, publish = [] }: { readonly path: string; readonly publish?: readonly string[] | undefined },
  { course: given, cwd, print }: CourseContext,
): Promise<number> {
  const say = (lines: readonly string[]) =>
    print(lines.map((line) => `${line.replace(/\p{Cc}/gu, "?")}\n`).join(""));
  const reader = openCourseAt(given, { cwd });
  const json = await reader.text("course.json");
  const table = readCourse(json ?? "", reader.nameOf("course.json"));
  if (!table.ok) {
    print(`${table.problems.map(formatProblem).join("\n\n")}\n`);
    return 1;
  }
  try {
    const course = realpathSync(given);
    const source = findSource(path, cwd, course);
    const root = findRoot(source);
    const notices: Notice[] = [];
    const onDisk = listFiles(root, filesOfCourse(course, table.course, source), notices);
    const files = withoutSubmissions(onDisk, root, notices);
    const notes = readNotes(files, readProject(root, files), pathFrom(root, source), notices);
    const { lessons, summary } =
      notes.pages.length === 0
        ? { lessons: null, summary: [] }
        : copyNotes({ notes, root, source, course, table: table.course, publish, notices });
    say(formatNotices(notices, (file) => join(path, pathFrom(source, join(root, file)))));
    if (lessons === null)
      throw new Error(
        `${path} has no notes to import. Choose a folder with .md, .mdx, .qmd, .ipynb, .tex or .rst files.`,
      );
    const file = realpathSync(join(course, "course.json"));
    // The author, or another import, may have changed the file meanwhile.
    const current = (await openCourseAt(given, { cwd }).text("course.json"))!;
    const changed = addLessons(current, lessons);
    if (changed !== current)
      replaceFile(file, readFileSync(file).includes("\r") ? changed.replaceAll("\n", "\r\n") : changed);
    say(summary);
    return notices.some(({ isFailure }) => isFailure) ? 1 : 0;
  } catch (error) {
    say([`✗ ${(error as Error).message}`]);
    return 2;
  }
}

function findSource(path: string, cwd: string, course: string): string {
  if (!statSync(resolve(cwd, path), { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`${path} is not a folder. Name the folder that contains the notes.`);
  const source = realpathSync(resolve(cwd, path));
  if (source === course)
    throw new Error(`${path} is the course itself. Put the notes in a folder of their own.`);
  if (isInside(join(course, "imported"), source))
    throw new Error(`${path} is where the copies are written. Keep the originals in another folder.`);
  return source;
}

/** The course's own lessons, hints and solutions are not notes, even if they are in the same folder. */
function filesOfCourse(course: string, table: Course, source: string): string[] {
  if (!isInside(course, source)) return [course];
  const lessons = textsOf(table).flatMap(({ path }) => [
    path,
    join(dirname(path), "exercises"),
    join(dirname(path), "repairs"),
  ]);
  return [...lessons, ...(table.labs ?? [])].map((path) => join(course, path));
}
