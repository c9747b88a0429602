/**
 * A thread that records lessons while their author writes. It keeps the compiler, so that later checks take a fraction of the time, and
 * the pages are served in the meantime.
 */
import { dirname } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { combinationsOf, textsOf, type CourseLesson } from "@lightcone/mdx";
import { todoFile, translationsFile } from "@lightcone/mdx/editor";
import { recordingsFolder, type CourseReader } from "@lightcone/mdx/load";
import { createNotebook } from "@lightcone/cells";
import { coursePrefix, mayImport } from "@lightcone/cells/module-names";
import {
  asidesOf,
  checkModules,
  concernsModules,
  createTypeCheck,
  followTypes,
  libraryHashOf,
  piecesOf,
  recordWithLibrary,
  type CheckContext,
} from "@lightcone/authoring/check";
import { openCourseAt } from "@lightcone/authoring/load";
import { formatProblem, openCache } from "@lightcone/authoring/course";
import { refreshGenerated } from "../editor/generated-folder.ts";
import { isAffected } from "./affected-lessons.ts";
import type { FromRecorder, RecorderData, ToRecorder } from "./messages.ts";

const { course: root, cwd, library, stallSeconds, cache: source } = workerData as RecorderData;
const cache = source === null ? undefined : openCache(source.folder, source.build);
/** The library is compiled only once, so the outputs do not belong to later versions of its file. */
const libraryHash = libraryHashOf({ folder: root });
let typeCheck = followTypes(cache);
/** The threads stay, because starting one takes longer than most cells. */
const runners: NonNullable<CheckContext["runners"]> = [];
/** After this time without a save, only the first thread stays. */
const idleMs = 60_000;

async function isRecorded(reader: CourseReader, entry: CourseLesson): Promise<boolean> {
  const lesson = await reader.lesson(entry);
  if (!lesson.ok) return true; // the page reports its problems
  const folder = recordingsFolder({ ...lesson.value, file: entry.path });
  const ids = [
    ...lesson.value.cells.map(({ id }) => id),
    ...(lesson.value.drills ?? []).map(({ id }) => `drills/${id}`),
    ...combinationsOf(lesson.value).map(({ recording }) => recording),
  ];
  const texts = ids.map((id) => reader.text(`${folder}/${id}.json`));
  return (await Promise.all(texts)).every((text) => text !== null);
}

/** The problems of the lessons that could not be recorded, by their slugs. */
const problems = new Map<string, string>();
const post = (message: FromRecorder) => parentPort!.postMessage(message);
const tell = () => post({ problems: [...problems] });
const tellRun = () => post({ hasRun: true });

/** The changes that wait until the modules are correct again; null while they are. */
let postponed: readonly ToRecorder[] | null = null;
let hasModules = false;

/** Renews the modules if they may have changed, and then records the lessons. */
async function follow(changed: ToRecorder): Promise<void> {
  const reader = openCourseAt(root, { cache, cwd });
  if (changed?.some(concernsModules) === false && postponed === null) return record(reader, changed);
  const changes = [...(postponed ?? []), changed];
  const modules = await checkModules(reader, { locate: () => library, stallSeconds, cache });
  if (!modules.ok) {
    postponed = changes;
    return post({ problems: [...problems, ["modules/", modules.problems.map(formatProblem).join("\n\n")]] });
  }
  if (hasModules || modules.value !== null) post({ modules: modules.value });
  if (postponed !== null) tell();
  hasModules = modules.value !== null;
  postponed = null;
  typeCheck = followTypes(cache); // it reads each file only once
  if (changed !== null)
    await record(
      reader,
      changes.flatMap((paths) => paths ?? []),
      true,
    );
  if (changes.includes(null)) await record(reader, null);
}

async function usesModules(reader: CourseReader, entry: CourseLesson): Promise<boolean> {
  const lesson = await reader.lesson(entry);
  const code = lesson.ok
    ? [...piecesOf(lesson.value), ...asidesOf(lesson.value), ...(lesson.value.drills ?? [])]
    : [];
  return code.some(({ source }) => mayImport(source, coursePrefix));
}

async function record(reader: CourseReader, changed: ToRecorder, hasNewModules = false): Promise<void> {
  const course = await reader.course();
  if (!course.ok) return;
  if (changed === null || changed.includes(todoFile) || changed.includes(translationsFile))
    post({ warnings: (course.value.warnings ?? []).map(formatProblem) });
  const slugs = textsOf(course.value).map(({ slug }) => slug);
  const removed = [...problems.keys()].filter((slug) => !slugs.includes(slug));
  for (const slug of removed) problems.delete(slug);
  if (removed.length > 0) tell();
  for (const entry of textsOf(course.value)) {
    const isDue =
      (hasNewModules && (await usesModules(reader, entry))) ||
      (changed === null ? !(await isRecorded(reader, entry)) : await isAffected(reader, entry, changed));
    if (!isDue) continue;
    const lesson = await reader.lesson(entry);
    if (!lesson.ok) continue; // the page reports its problems
    if (changed?.includes(entry.path)) post({ warnings: (lesson.value.warnings ?? []).map(formatProblem) });
    await recordOne(reader, entry);
  }
  if (changed === null) await prepare(reader, textsOf(course.value));
}

/** A newer save does not wait for the exercises. Its turn then judges those that are left. */
async function recordOne(course: CourseReader, entry: CourseLesson): Promise<void> {
  const context = { root, typeCheck, stallSeconds, locate: () => library, cache, course, runners };
  const { signal } = newerSave;
  try {
    const outcome = await recordWithLibrary(context, entry, libraryHash, { onWritten: tellRun, signal });
    if (outcome.ok) problems.delete(entry.slug);
    else problems.set(entry.slug, outcome.problems.map(formatProblem).join("\n\n"));
    tell();
  } catch (error) {
    if (!signal.aborted || error !== signal.reason) throw error;
    waiting.push(entry.path);
  }
}

/** Checks the types of a lesson only in order to parse the declarations that its cells import. The next check needs them, too. */
async function prepare(reader: CourseReader, entries: readonly CourseLesson[]): Promise<void> {
  for (const entry of entries) {
    const lesson = await reader.lesson(entry);
    if (!lesson.ok || lesson.value.cells.length === 0) continue;
    const cells = createNotebook(piecesOf(lesson.value));
    createTypeCheck()(cells, dirname(reader.pathOf(lesson.value.file)), asidesOf(lesson.value));
    return;
  }
}

/** The files that have changed since the last recording began. */
const waiting: string[] = [];
let newerSave = new AbortController();
let idle: NodeJS.Timeout | undefined;
let last = Promise.resolve();
parentPort!.on("message", (changed: ToRecorder) => {
  waiting.push(...(changed ?? []));
  newerSave.abort();
  clearTimeout(idle);
  idle = setTimeout(() => (last = last.then(endHelpers)), idleMs);
  last = last.then(async () => {
    const all = changed === null ? null : waiting.splice(0);
    if (all?.length === 0) return;
    newerSave = new AbortController();
    await follow(all);
    if (waiting.length === 0) tellRun();
    const warning = await refreshGenerated({ course: root, cwd, cache }, all ?? undefined);
    if (warning !== null) post({ warnings: [warning] });
  });
});

async function endHelpers(): Promise<void> {
  await Promise.all(runners.slice(1).map((runner) => runner.end()));
}
