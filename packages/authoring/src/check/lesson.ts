import { isError, isIncluded, type CourseLesson, type LessonIR } from "@lightcone/lessons";
import { nameProblems } from "@lightcone/lessons/load";
import type { CellResult } from "@lightcone/runtime";
import { isOwnCourse } from "../compare/own-course.ts";
import { isCheckedByRelease } from "../course/course-files.ts";
import { driftOf } from "../drift.ts";
import { drillDrift, writeDrills } from "../drills/drill-recording.ts";
import { drawingProblems } from "./drawing-problems.ts";
import { privateNoteProblems } from "./private-notes.ts";
import { choiceDrift, writeChoices } from "./recorded-choices.ts";
import { runLesson, type CheckContext, type Outputs } from "./run-lesson.ts";
import { judgedDrift, readJudged, writeJudged } from "../exercises/exercise-recording.ts";
import type { MutatedExercise } from "../exercises/surviving-mutants.ts";
import { checkGames } from "../games/check-games.ts";
import { checkRepairs } from "../games/check-repairs.ts";
import { openCourseAt } from "../course/load.ts";
import type { Problem } from "../course/problem.ts";
import { checksumProblems, libraryHashOf, writeChecksum } from "../publish/checksum.ts";
import { brokenRecordings, thrownAsDeclared, writeRecordings } from "../recording.ts";
import { deadLinks } from "../references/dead-links.ts";
import { lessonProblems } from "../references/lesson-problems.ts";

/** The outputs of a lesson's cells, or the problems that were found. */
export type Outcome =
  | {
      readonly ok: true;
      readonly results: readonly CellResult[];
      /** The first variant of each drill. */
      readonly drills?: ReadonlyMap<string, CellResult>;
      /** The lesson is in the package, and its cells did not run. */
      readonly isSkipped?: true;
      readonly warnings?: readonly Problem[];
      readonly notes?: readonly string[];
      readonly mutated?: readonly MutatedExercise[];
      /** The lines about the endings of games, if the context asks for them. */
      readonly endings?: readonly string[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly endings?: readonly string[] };

const courseOf = ({ course, root }: CheckContext) => course ?? openCourseAt(root);

/** Checks the text, the cells, the games and the exercises of a lesson, and compares their results with the recorded ones. */
export async function checkLesson(context: CheckContext, entry: CourseLesson): Promise<Outcome> {
  const reader = courseOf(context);
  const [course, references, loaded] = await Promise.all([
    reader.course(),
    reader.references(),
    reader.lesson(entry),
  ]);
  if (!course.ok) return course;
  if (!references.ok) return references;
  if (!loaded.ok) return loaded;
  const problemsOf = async (text: LessonIR) => [
    ...(text.warnings ?? []),
    ...nameProblems(text, course.value, references.value),
    ...(await deadLinks(text, references.value)),
  ];
  const inPublic = await problemsOf(loaded.value);
  const named = [...inPublic, ...(await privateNoteProblems(reader, entry, inPublic, problemsOf))];
  if (isIncluded(entry.path) && isCheckedByRelease(reader.folder, context) && !named.some(isError))
    return { ok: true, results: [], isSkipped: true, warnings: named };
  const run = await runLesson({ ...context, course: reader }, loaded.value, {
    judged: await readJudged(reader, loaded.value),
    thrown: await thrownAsDeclared(reader, loaded.value),
  });
  if (!run.ok) {
    const broken = await brokenRecordings(reader, loaded.value);
    return { ok: false, problems: [...named, ...broken, ...run.problems] };
  }
  const { lesson, results, choices = [], judged } = run;
  const inText = [...named, ...lessonProblems(lesson, results, references.value, course.value)];
  const drift = await driftOf(reader, lesson, results);
  const games = await checkGames({ ...context, course: reader }, lesson, results);
  const endings = context.endings ? { endings: games.endings } : {};
  const problems = [
    ...inText.sort((a, b) => a.line - b.line || a.column - b.column),
    ...(run.warnings ?? []),
    ...drawingProblems(reader, lesson, results),
    ...games.problems,
    ...(await checkRepairs({ ...context, course: reader }, lesson, results)),
    ...drift.problems,
    ...(await choiceDrift(reader, lesson, choices)),
    ...(await drillDrift(reader, lesson, run.drills)),
    ...(await judgedDrift(reader, lesson, judged)),
  ];
  // Other courses must still pass after an upgrade, which outdates all their checksums.
  if (isOwnCourse(reader) && !lesson.isGuide && !problems.some(isError))
    problems.push(...(await checksumProblems(reader, lesson)));
  return problems.some(isError)
    ? { ok: false, problems, ...endings }
    : { ...run, warnings: problems, notes: drift.notes, ...endings };
}

/** Runs a lesson and, if nothing is wrong, records the outputs of its cells and the verdicts on its exercises. */
export async function recordLesson(context: CheckContext, entry: CourseLesson): Promise<Outcome> {
  return recordWithLibrary(context, entry, libraryHashOf(courseOf(context)));
}

/**
 * The same for a caller that loaded the course's library earlier, when it had this hash. With `preview`, the outputs are written before
 * the exercises are judged. Only a lesson without any problem gets its checksum, so a build does not trust the outputs of others.
 */
export async function recordWithLibrary(
  context: CheckContext,
  entry: CourseLesson,
  libraryHash: string | null,
  preview?: { onWritten(): void; readonly signal: AbortSignal },
): Promise<Outcome> {
  const course = courseOf(context);
  const loaded = await course.lesson(entry);
  if (!loaded.ok) return loaded;
  if (isIncluded(entry.path)) return { ok: true, results: [], isSkipped: true };
  const newer = await brokenRecordings(course, loaded.value, { onlyNewer: true });
  if (newer.length > 0) return { ok: false, problems: newer };
  let isWritten = false;
  const write = async ({ results, choices = [], drills }: Outputs) => {
    if (isWritten) return;
    await writeRecordings(course, loaded.value, results);
    await writeChoices(course, loaded.value, choices);
    await writeDrills(course, loaded.value, drills);
    isWritten = true;
    preview?.onWritten();
  };
  const early = preview && { onOutputs: write, signal: preview.signal };
  const run = await runLesson({ ...context, course }, loaded.value, undefined, early);
  if (!run.ok) return run;
  await write(run);
  await writeJudged(course, run.lesson, run.judged);
  // A build never runs a guide, so it needs no checksum.
  if (!run.lesson.isGuide) await writeChecksum({ course, libraryHash }, run.lesson);
  return run;
}
