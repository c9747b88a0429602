/** The outputs that a built site shows: the recorded ones if they belong to the code, and otherwise computed ones. */
import { join } from "node:path";
import type { LessonIR } from "@lightcone/lessons";
import { hiddenSolutionWarnings, openCourse, type CourseReader } from "@lightcone/lessons/load";
import { libraryProblem } from "../cells/cell-problems.ts";
import type { CommandContext } from "../command/arguments.ts";
import { isCheckedByRelease, libraryFile } from "../course/course-files.ts";
import { formatProblem } from "../course/problem.ts";
import type { Runner } from "../execute/execute.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import { course as builtIn } from "../course/folders.ts";
import { modulesOf } from "../modules/course-modules.ts";
import {
  brokenRecordings,
  formatRecording,
  recordedTexts,
  recordingFile,
  type RecordedTexts,
} from "../recordings/recording.ts";
import { libraryHashOf, matchesChecksum } from "./checksum.ts";
import { computeRecordings, type Computed } from "./compute-recordings.ts";

type Context = Pick<CommandContext, "course" | "print" | "locate" | "stallSeconds" | "cache">;

/**
 * The text of each recording of these lessons, by the name of its file, which begins with `shownAs`. It writes nothing into the course,
 * and prints a warning for each failure. Rejects if a recording cannot be read.
 */
export async function recordingsForSite(
  context: Context,
  lessons: readonly LessonIR[],
  shownAs?: string,
): Promise<Record<string, string>> {
  const course = openCourse(context.course, undefined, shownAs, builtIn);
  const setting = { course, libraryHash: libraryHashOf(course) };
  const runners: Runner[] = [];
  const files: Record<string, string> = {};
  for (const warning of await hiddenSolutionWarnings(course, lessons))
    context.print(`${formatProblem(warning)}\n\n`);
  try {
    for (const lesson of lessons) {
      for (const warning of lesson.warnings ?? []) context.print(`${formatProblem(warning)}\n\n`);
      if (lesson.cells.length === 0 && lesson.exercises.length === 0 && lesson.drills === undefined) continue;
      const recorded = await recordedTexts(course, lesson);
      const isCurrent =
        (lesson.reuse === "included" && isCheckedByRelease(course.folder, {})) ||
        (await matchesChecksum(setting, lesson, recorded));
      const texts = isCurrent ? recorded : await computedTexts(context, course, lesson, runners);
      for (const [id, text] of texts) files[recordingFile(lesson, id)] = text;
    }
  } finally {
    await Promise.all(runners.map((runner) => runner.end()));
  }
  return files;
}

async function computedTexts(
  { print, locate, stallSeconds, cache }: Context,
  course: CourseReader,
  lesson: LessonIR,
  runners: Runner[],
): Promise<RecordedTexts> {
  const broken = await brokenRecordings(course, lesson);
  if (broken.length > 0) throw new Error(broken.map(formatProblem).join("\n\n"));
  print(
    lesson.reuse === "included"
      ? `- ${lesson.slug}  Computing its outputs with your ${libraryFile}.\n`
      : `- ${lesson.slug}  Computing its outputs. To save this time, run \`npx --no lightcone record --lesson ${lesson.slug}\`.\n`,
  );
  const library = locate(join(course.folder, libraryFile));
  const options = { library, stallSeconds, cache, runners, modules: await modulesOf(course) };
  const computed = await computeRecordings(course, lesson, options).catch((error: unknown): Computed => {
    if (!(error instanceof LibraryError)) throw error;
    return { recordings: new Map(), problems: [libraryProblem(error, course.nameOf(libraryFile))] };
  });
  for (const warning of warningsAbout(lesson, computed)) print(`${warning}\n`);
  return new Map([...computed.recordings].map(([id, recording]) => [id, formatRecording(recording)]));
}

const warningsAbout = (
  { slug, cells, exercises }: LessonIR,
  { recordings, problems }: Computed,
): string[] => [
  ...cells
    .filter(({ id }) => !recordings.has(id))
    .map(
      ({ id }) =>
        `  warning: the site shows no output for cell \`${id}\`, because it or code that it needs fails`,
    ),
  ...exercises
    .filter(({ id }) => !recordings.has(`exercises/${id}`))
    .map(({ id }) => `  warning: the site lacks your feedback on wrong answers to \`${id}\``),
  ...problems.map((problem) => `\n${formatProblem({ ...problem, severity: "warning" })}\n`),
  ...(problems.length === 0
    ? []
    : [`  Before you publish, run \`npx --no lightcone check --lesson ${slug}\`.`]),
];
