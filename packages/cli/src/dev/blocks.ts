/** Reads and saves the cells, starters and solutions of a course for its author's page. Only the course says where a block is. */
import { realpathSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";
import { isError, isIncluded, textsOf, type LessonProblem } from "@lightcone/lessons";
import type { Block, BlockAnswer, BlockRequest } from "@lightcone/lessons/blocks";
import { openFolder, type CourseFolder } from "@lightcone/lessons/course-folder";
import { decodeText, openCourse } from "@lightcone/lessons/load";
import { z } from "zod";
import { withCell, withText } from "./edit-bytes.ts";
import { replaceFile } from "./replace-file.ts";

const requestSchema = z.strictObject({
  lesson: z.string(),
  id: z.string(),
  part: z.enum(["cell", "start", "solution"]),
  change: z.strictObject({ from: z.string(), to: z.string() }).exactOptional(),
});

type Folders = {
  readonly course: string;
  /** The folder of the course in messages. */
  readonly shownAs: string;
  /** The course that comes with Lightcone. */
  readonly builtIn: string;
};

/** Returns a function that answers requests, one after the other. It never rejects. */
export function openBlocks({
  course,
  shownAs,
  builtIn,
}: Folders): (request: unknown) => Promise<BlockAnswer> {
  const folder = openFolder(course, shownAs);
  let last: Promise<unknown> = Promise.resolve();
  return async (request) => {
    const read = requestSchema.safeParse(request);
    if (!read.success) return refused("The request names no block of a lesson. Load the page again.");
    const answered = last
      .then(() => answer(folder, builtIn, read.data))
      .catch(({ message }: Error) => refused(`The file cannot be read or written: ${message}.`));
    last = answered;
    return answered;
  };
}

const refused = (reason: string): BlockAnswer => ({ kind: "refused", reason });

async function answer(
  disk: CourseFolder,
  builtIn: string,
  { change, ...block }: BlockRequest,
): Promise<BlockAnswer> {
  const files = new Map<string, Uint8Array | null>();
  const folder = remembering(disk, files);
  const found = await find(folder, builtIn, block);
  if (typeof found === "string") return refused(found);
  const { path, line, source } = found;
  const name = disk.nameOf(path);
  const place = line === null ? name : `${name}:${line}`;
  const realPath = realPathInside(disk.path, path);
  if (realPath === null)
    return refused(`${name} is outside the course, hidden, or part of a package. Copy it into the course.`);
  if (change === undefined) return { kind: "done", source, place };

  const code = asRead(change.to);
  if (!code.ok)
    return refused(`Line ${code.problems[0]!.line} of the code: ${sentenceOf(code.problems[0]!)}`);
  if (code.value === source) return { kind: "done", source, place }; // a second click, or another tab was first
  const base = asRead(change.from);
  if (!base.ok || base.value !== source) return { kind: "conflict", source, place };
  if (code.value.trim() === found.secret?.trim())
    return refused("This code is the solution, which readers must not get as their starter.");

  const before = await folder.read(path);
  const after =
    before &&
    (line === null ? withText(before, code.value) : withCell(before, { id: block.id, line }, code.value));
  const elsewhere = `The cell is not written in ${name} itself. Change it in its own file.`;
  if (before === null || after === null) return refused(elsewhere);
  files.set(path, after);
  const saved = await find(folder, builtIn, block);
  if (typeof saved === "string") return refused(`The lesson could not be shown with this code. ${saved}`);
  if (saved.source !== code.value) return refused(elsewhere);
  return replaceFile(realPath, before, after)
    ? { kind: "done", source: code.value, place }
    : refused(`${name} has just been changed by another program. Save again.`);
}

/** A folder that reads each file once, so that a lesson is parsed from the same bytes that are changed. */
const remembering = (disk: CourseFolder, files: Map<string, Uint8Array | null>): CourseFolder => ({
  ...disk,
  async read(path) {
    if (!files.has(path)) files.set(path, await disk.read(path));
    return files.get(path)!;
  },
});

/** Code as the course would read it from a file. The mark settles the encoding. */
const asRead = (code: string) => decodeText(Buffer.from(`\uFEFF${code}`), "");

type Found = {
  /** From the folder of the course. */
  readonly path: string;
  /** The first line of a cell's code; null if the block is the whole file. */
  readonly line: number | null;
  readonly source: string;
  /** For a starter, its solution. */
  readonly secret?: string;
};

/** A block, or the reason why it cannot be saved. */
async function find(
  folder: CourseFolder,
  builtIn: string,
  { lesson: slug, id, part }: Block,
): Promise<Found | string> {
  const reader = openCourse(folder, undefined, undefined, builtIn);
  const course = await reader.course();
  if (!course.ok) return mistakeIn(course.problems);
  const entry = textsOf(course.value).find((one) => one.slug === slug);
  if (entry === undefined) return `The course has no lesson “${slug}”. Load the page again.`;
  if (isIncluded(entry.path))
    return `This lesson comes with Lightcone. Make your own copy first: npx lightcone copy ${slug}`;
  const lesson = await reader.lesson(entry);
  if (!lesson.ok) return mistakeIn(lesson.problems);

  const { file, cells, exercises } = lesson.value;
  const pathOf = (name: string) => name.slice(folder.nameOf("").length);
  const isGone = `${file} has no ${part === "cell" ? "cell" : "exercise"} “${id}”. Restore it, or copy your code.`;
  if (part === "cell") {
    const cell = cells.find((one) => one.id === id);
    return cell ? { path: entry.path, line: cell.position.line, source: cell.source } : isGone;
  }
  const exercise = exercises.find((one) => one.id === id);
  if (exercise === undefined) return isGone;
  return {
    path: pathOf(exercise[part].file),
    line: null,
    source: exercise[part].text,
    ...(part === "start" && { secret: exercise.solution.text }),
  };
}

const sentenceOf = ({ message, hint }: LessonProblem) => `${message}. ${hint}`;

function mistakeIn(problems: readonly LessonProblem[]): string {
  const problem = problems.find(isError) ?? problems[0]!;
  return `${problem.file}:${problem.line}: ${sentenceOf(problem)}`;
}

/** The path of a file without symbolic links; null if that is not among the sources of the course. */
function realPathInside(course: string, path: string): string | null {
  const real = realpathSync.native(join(course, path));
  const inside = relative(realpathSync.native(course), real);
  const isForeign = (name: string) => name.startsWith(".") || name.toLowerCase() === "node_modules";
  return isAbsolute(inside) || inside.split(sep).some(isForeign) ? null : real;
}
