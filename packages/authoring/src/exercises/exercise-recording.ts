import { mkdir, readdir, rm } from "node:fs/promises";
import { dirname, posix } from "node:path";
import type { LessonIR } from "@lightcone/lessons";
import { readRecording, type CourseReader } from "@lightcone/lessons/load";
import { readIfPresent, writeIfChanged } from "../files.ts";
import { formatJson } from "../format-json.ts";
import { diffLines, showDiff } from "../line-diff.ts";
import type { Problem } from "../problem.ts";
import type { JudgedExercise } from "./examine-exercises.ts";
import { type TestWordings, wordingsOf } from "./test-wordings.ts";

const folderOf = (lesson: LessonIR) => posix.join(dirname(lesson.file), "recorded/exercises");
const fileOf = (lesson: LessonIR, id: string) => posix.join(folderOf(lesson), `${id}.json`);

type Recorded = JudgedExercise & { readonly test: TestWordings };

/** The recorded verdicts on an exercise, and the current ones in the same layout. */
async function recordingOf(course: CourseReader, lesson: LessonIR, judged: JudgedExercise) {
  const { test } = lesson.exercises.find(({ id }) => id === judged.id)!;
  const recorded = await readIfPresent(course.pathOf(fileOf(lesson, judged.id)));
  const before = parsed(recorded);
  const wordings = wordingsOf(test.text, before?.test);
  return { recorded, produced: `${formatJson({ ...judged, test: wordings }, 2)}\n` };
}

/** Null if there is no file, or if a merge has broken it. */
function parsed(recorded: string | null): Partial<Recorded> | null {
  try {
    return JSON.parse(recorded ?? "null") as Partial<Recorded> | null;
  } catch {
    return null;
  }
}

/** The recorded verdicts on an exercise. */
export async function readJudged(
  course: CourseReader,
  lesson: LessonIR,
  id: string,
): Promise<JudgedExercise | null> {
  const { solution, wrong } = parsed(await readIfPresent(course.pathOf(fileOf(lesson, id)))) ?? {};
  return solution === undefined || wrong === undefined ? null : { id, solution, wrong };
}

/** Records the verdicts on the answers to a lesson's exercises, and removes those of exercises that no longer exist. */
export async function writeJudged(course: CourseReader, lesson: LessonIR, judged: readonly JudgedExercise[]) {
  if (judged.length > 0) await mkdir(course.pathOf(folderOf(lesson)), { recursive: true });
  for (const one of judged) {
    const { produced } = await recordingOf(course, lesson, one);
    await writeIfChanged(course.pathOf(fileOf(lesson, one.id)), produced);
  }
  for (const id of await leftOver(course, lesson)) await rm(course.pathOf(fileOf(lesson, id)));
}

/** The differences between the recorded verdicts of a lesson and the current ones. */
export async function judgedDrift(
  course: CourseReader,
  lesson: LessonIR,
  judged: readonly JudgedExercise[],
): Promise<Problem[]> {
  const problems: Problem[] = [];
  const record = `\`npm run course -- record --lesson ${lesson.slug}\``;
  for (const one of judged) {
    const { position } = lesson.exercises.find(({ id }) => id === one.id)!;
    const { recorded, produced } = await recordingOf(course, lesson, one);
    if (recorded === produced) continue; // new code with the same verdicts is not a difference
    const reading =
      recorded === null ? null : readRecording(recorded, { file: fileOf(lesson, one.id), slug: lesson.slug });
    if (reading?.ok === false) {
      problems.push(...reading.problems);
      continue;
    }
    const message =
      recorded === null
        ? `the verdicts on the answers to \`${one.id}\` are not recorded`
        : `the verdicts on the answers to \`${one.id}\` have changed (- recorded, + now)`;
    const details =
      recorded === null ? [] : showDiff(diffLines(recorded.split("\n"), produced.split("\n")), 20);
    problems.push({ file: lesson.file, ...position, message, details, hint: `Record them: ${record}.` });
  }
  for (const id of await leftOver(course, lesson)) {
    const message = `these are verdicts on an exercise \`${id}\`, which the lesson does not have`;
    problems.push({ file: fileOf(lesson, id), line: 1, column: 1, message, hint: `Remove them: ${record}.` });
  }
  return problems;
}

async function leftOver(course: CourseReader, lesson: LessonIR): Promise<string[]> {
  const ids = lesson.exercises.map(({ id }) => `${id}.json`);
  const names = await readdir(course.pathOf(folderOf(lesson))).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  return names.filter((name) => !ids.includes(name)).map((name) => name.replace(/\.json$/, ""));
}
