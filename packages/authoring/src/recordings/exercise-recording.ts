import { mkdir, readdir, rm } from "node:fs/promises";
import { posix } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import { recordingsFolder, type CourseReader } from "@lightcone/mdx/load";
import { listReasons } from "@lightcone/cells/exercises";
import { thisRelease } from "../compare/release.ts";
import { writeIfChanged } from "../course/files.ts";
import { formatRecording, readOutput } from "./recording.ts";
import { changedLines, type Drift } from "./changes.ts";
import type { Problem } from "../course/problem.ts";
import type { JudgedExercise } from "../exercises/judge-exercises.ts";
import { type TestWordings, wordingsOf } from "../exercises/test-wordings.ts";

const folderOf = (lesson: LessonIR) => posix.join(recordingsFolder(lesson), "exercises");
const fileOf = (lesson: LessonIR, id: string) => posix.join(folderOf(lesson), `${id}.json`);

/** The first format has no `test`. Its `wrong` lists all failing checks by their sentences, and its `solution` is a hash of sentences. */
type Recorded = JudgedExercise & { readonly test?: TestWordings | undefined };

/** The recording is null if there is no file, or if it has problems. */
async function read(course: CourseReader, lesson: LessonIR, id: string) {
  const reading = await readOutput(course, lesson, `exercises/${id}`);
  const value = reading.ok ? (reading.value as Recorded | null) : null;
  const recorded: Recorded | null = value?.wrong
    ? {
        id,
        solution: value.solution,
        wrong: value.wrong,
        test: value.test,
        ...(value.baseline && { baseline: value.baseline }),
        ...(value.rules && { rules: value.rules }),
        ...selectPatterns(value),
      }
    : null;
  return { recorded, release: reading.release, problems: reading.ok ? [] : reading.problems };
}

const selectPatterns = ({ probes, patterns }: JudgedExercise) => probes && patterns && { probes, patterns };

export function recordingOf(lesson: LessonIR, judged: JudgedExercise, before: Recorded | null): Recorded {
  const { id, solution, wrong, baseline, rules } = judged;
  const { test } = lesson.exercises.find((exercise) => exercise.id === id)!;
  const recording = { id, solution, wrong, test: wordingsOf(test.text, before?.test) };
  return { ...recording, ...(baseline && { baseline }), ...(rules && { rules }), ...selectPatterns(judged) };
}

/** The recorded verdicts on the exercises of a lesson. */
export async function readJudged(course: CourseReader, lesson: LessonIR): Promise<Recorded[]> {
  const all = await Promise.all(lesson.exercises.map(({ id }) => read(course, lesson, id)));
  return all
    .flatMap(({ recorded }) => recorded ?? [])
    .map((recorded) => (recorded.test ? recorded : { ...recorded, failing: failingIn(recorded) }));
}

/** The first format's reasons are sentences of the library, so only the checks are compared. */
const failingIn = ({ wrong }: Recorded) =>
  Object.fromEntries(
    Object.entries(wrong).map(([name, signature]) => [
      name,
      listReasons(signature).map((reason) => String((JSON.parse(reason) as unknown[] | null)?.[0])),
    ]),
  );

/** Records the verdicts on the answers to a lesson's exercises, and removes those of exercises that no longer exist. */
export async function writeJudged(course: CourseReader, lesson: LessonIR, judged: readonly JudgedExercise[]) {
  if (judged.length > 0) await mkdir(course.pathOf(folderOf(lesson)), { recursive: true });
  for (const one of judged) {
    const { recorded } = await read(course, lesson, one.id);
    const produced = formatRecording(recordingOf(lesson, one, recorded));
    await writeIfChanged(course.pathOf(fileOf(lesson, one.id)), produced);
  }
  for (const id of await leftOver(course, lesson)) await rm(course.pathOf(fileOf(lesson, id)));
}

/** The differences between the recorded verdicts of a lesson and the current ones. */
export async function judgedDrift(
  course: CourseReader,
  lesson: LessonIR,
  judged: readonly JudgedExercise[],
): Promise<Drift> {
  const problems: Problem[] = [];
  const notes: string[] = [];
  const record = `\`npx --no lightcone record --lesson ${lesson.slug}\``;
  for (const one of judged) {
    const exercise = lesson.exercises.find(({ id }) => id === one.id)!;
    const { position } = exercise;
    const { recorded, release, problems: unread } = await read(course, lesson, one.id);
    problems.push(...unread);
    // Another release may replay the probes differently. A build then finds new ones.
    const excused = recorded && release !== thisRelease && selectPatterns(recorded);
    const comparable =
      recorded === null ? one : { ...one, baseline: omitUnrecorded(one, recorded), ...excused };
    const [before, now] =
      recorded && one.failing
        ? [failingIn(recorded), one.failing]
        : [recorded, recordingOf(lesson, comparable, recorded)];
    if (unread.length > 0 || isDeepStrictEqual(before, now)) continue;
    const wording = { test: null, rules: null };
    if (recorded?.test && isDeepStrictEqual({ ...before, ...wording }, { ...now, ...wording })) {
      const message = testChange(exercise, recorded.test);
      const hint = `Record it: ${record}. Solved exercises stay solved if their answers still pass.`;
      if (release === thisRelease) problems.push({ file: lesson.file, ...position, message, hint });
      else notes.push(`${message}\n    ${hint}`);
      continue;
    }
    const message =
      recorded === null
        ? `the verdicts on the answers to \`${one.id}\` are not recorded`
        : `the verdicts on the answers to \`${one.id}\` have changed (- recorded, + now)`;
    const details = before === null ? [] : changedLines(before, now);
    problems.push({
      file: lesson.file,
      ...position,
      message,
      details,
      hint: `Record them: ${record}.`,
      isUnrecorded: recorded === null,
    });
  }
  for (const id of await leftOver(course, lesson)) {
    const message = `these are verdicts on an exercise \`${id}\`, which the lesson does not have`;
    const isFormerId = lesson.exercises.some(({ formerIds }) => formerIds.includes(id));
    const hint = isFormerId
      ? `Remove them: ${record}.`
      : `If the exercise has a new id, give it \`formerIds={["${id}"]}\`, so that readers keep their work and receipts. Then remove the verdicts: ${record}.`;
    problems.push({ file: fileOf(lesson, id), line: 1, column: 1, message, hint });
  }
  return { problems, notes };
}

/** An earlier release has recorded no baseline, or none with scenarios. A build then computes it. */
function omitUnrecorded({ baseline }: JudgedExercise, recorded: Recorded): JudgedExercise["baseline"] {
  if (baseline === undefined || recorded.baseline === undefined) return undefined;
  const { scenarios: _scenarios, ...older } = baseline;
  return recorded.baseline.scenarios === undefined ? older : baseline;
}

/** Describes how a test differs from its recording. */
function testChange({ id, scene, test }: LessonExercise, recorded: TestWordings) {
  const subject =
    scene === undefined ? `the test of \`${id}\`` : `the scene \`${scene}\`, which tests \`${id}\`,`;
  const isReworded = wordingsOf(test.text, recorded).code === recorded.code;
  return `the ${isReworded ? "wording" : "code"} of ${subject} has changed since it was recorded`;
}

async function leftOver(course: CourseReader, lesson: LessonIR): Promise<string[]> {
  const ids = lesson.exercises.map(({ id }) => `${id}.json`);
  const names = await readdir(course.pathOf(folderOf(lesson))).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  return names.filter((name) => !ids.includes(name)).map((name) => name.replace(/\.json$/, ""));
}
