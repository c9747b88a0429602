/** The course for the pages of the site, and the outputs that were recorded for its lessons. */
import type { Baseline, Probe, TaskRules } from "@lightcone/base";
import { readResult } from "@lightcone/contract/read";
import { join, posix } from "node:path";
import type { CellResult } from "@lightcone/components";
import type {
  Assignment,
  Course,
  Definition,
  LessonIR,
  LessonReading,
  RecordedClaim,
  Task,
  Work,
} from "@lightcone/mdx";
import { selectPublishedVerdicts, successorsIn, usesHiddenSolution } from "@lightcone/mdx";
import {
  hashRecordedCode,
  listUnearnedCode,
  loadWhole,
  openCourse,
  readRecording,
  recordingsFolder,
  type CodeHashes,
  type References,
  type WholeCourse,
} from "@lightcone/mdx/load";
import { cache } from "react";
import { memory } from "./memory.ts";
import { partAnchor } from "./part-anchor.ts";
import { report } from "./report.ts";
import { defaultLinks } from "./this-repository.ts";
import { withLanguages } from "./course-languages.ts";

/**
 * `tasks/dev-site.ts` rewrites this file after each change of the course or of the code in the sandbox. Next then sees a changed
 * module and renders the open pages again. A compiled site has no such file.
 */
const changes = import.meta.glob("../public/generated/changes.json");

/** `course.json`, with the lessons in place of their paths. */
export type ReadCourse = Omit<Course, "opening" | "parts" | "labs"> &
  Pick<WholeCourse, "theme" | "bundles" | "broken" | "labs"> & {
    readonly opening: LessonIR | null;
    readonly parts: readonly ReadPart[];
    readonly data: ReferenceData;
    /** The lessons that may have the parts of a renamed or split lesson, by its earlier slug; the one that still has it first. */
    readonly successors: ReadonlyMap<string, readonly LessonIR[]>;
  };
export type ReadPart = Omit<Course["parts"][number], "lessons"> & {
  readonly lessons: readonly LessonIR[];
  /** The id of the part's element on the home page, such as `part:1`. */
  readonly anchor: string;
};

/** The works, terms and claims that lessons refer to, by their ids. */
export type ReferenceData = {
  readonly works: ReadonlyMap<string, Work>;
  readonly definitions: ReadonlyMap<string, Definition>;
  readonly claims: ReadonlyMap<string, RecordedClaim>;
  /** They belong to another course, so this site has no pages for them. */
  readonly isBorrowed?: true;
};

/** Next loads this module once for pages and once for other routes, so they share the course through a global. */
const shared = globalThis as {
  lightconeCourse?: Promise<ReadCourse>;
  lightconeParsed?: ReturnType<typeof memory<LessonReading>>;
  /** In a build, these texts replace all files in `recorded/`, which may be outdated. */
  lightconeRecordings?: Readonly<Record<string, string>>;
  /** Under `lightcone dev`, the code from which each file in `recorded/` was computed. */
  lightconeRecordedCode?: CodeHashes;
};

/**
 * The course, or one error that lists all its problems. A build sets LIGHTCONE_COURSE_STAYS and reads the files once for all
 * pages. Otherwise every request reads them again, because they may have changed.
 */
export const course = (): Promise<ReadCourse> =>
  process.env["LIGHTCONE_COURSE_STAYS"] === undefined ? readAgain() : (shared.lightconeCourse ??= read());

/** The course for the page of one lesson or lab. In a preview, only the page of a broken one fails. */
export async function courseFor(page: string): Promise<ReadCourse> {
  const all = await course();
  const problems = all.broken.get(page);
  if (problems !== undefined) throw new Error(report(problems));
  return all;
}

const readAgain = cache(read);

/** With Next's development server, a changed parser must not find the results of the earlier one. */
const parsed =
  process.env.NODE_ENV === "development" ? memory<LessonReading>() : (shared.lightconeParsed ??= memory());

/** Only the author's own server shows drafts and private notes. */
export const isPreview = () => process.env.NODE_ENV === "development" || "LIGHTCONE_PREVIEW" in process.env;

/**
 * The site is compiled without a course, and shows the folder that LIGHTCONE_COURSE names. The scripts that start the server
 * always set it. With a default folder here, the bundler would pack everything in it.
 */
const open = () =>
  openCourse(
    process.env["LIGHTCONE_COURSE"] ?? "",
    ({ slug, file, text, files, sharedParts, citedKeys, language, translation, shufflesOptions }, parse) =>
      parsed(
        `${slug} ${file} ${language} ${shufflesOptions}`,
        text + JSON.stringify([files, sharedParts, citedKeys, translation]),
        parse,
      ),
    process.env["LIGHTCONE_COURSE_SHOWN_AS"],
    process.env["LIGHTCONE_BUILT_IN"],
    isPreview(),
  );

async function read(): Promise<ReadCourse> {
  if (process.env.NODE_ENV === "development") for (const load of Object.values(changes)) await load();
  const loaded = await loadWhole(open(), Number(process.env["LIGHTCONE_LESSONS"] ?? Infinity), isPreview());
  if (!loaded.ok) throw new Error(report(loaded.problems));
  const { course, texts, labs, references, theme, bundles, broken } = withLanguages(loaded.value);
  const textOf = ({ slug }: { readonly slug: string }) => texts.find((text) => text.slug === slug)!;
  return {
    ...defaultLinks(course),
    ...course,
    labs,
    theme,
    bundles,
    broken,
    opening: course.opening && textOf(course.opening),
    parts: course.parts.map((part) => ({
      ...part,
      lessons: part.lessons.map(textOf),
      anchor: partAnchor(part, course.parts),
    })),
    successors: new Map(
      [...successorsIn(course)].map(([former, slugs]) => [former, slugs.map((slug) => textOf({ slug }))]),
    ),
    data: dataOf(references),
  };
}

const dataOf = ({ works, definitions, claims }: References): ReferenceData => ({
  works: byId(works),
  definitions: byId(definitions),
  claims: byId(claims),
});

/** A path from the folder in which the server runs. */
export const fromSite = (path: string) => join(/* turbopackIgnore: true */ process.cwd(), path);

export const guidesFolder = () => process.env["LIGHTCONE_GUIDES"] ?? fromSite("../../docs");

export const builtInReferences = () =>
  openCourse(process.env["LIGHTCONE_BUILT_IN"] ?? fromSite("../../content")).references();

/** The works, terms and claims of the built-in course, for the guides in the site of another. */
export async function builtInData(): Promise<ReferenceData> {
  const references = await builtInReferences();
  if (!references.ok) throw new Error(report(references.problems));
  return { ...dataOf(references.value), isBorrowed: true };
}

const byId = <Entry extends { readonly id: string }>(entries: readonly Entry[]) =>
  new Map(entries.map((entry) => [entry.id, entry]));

/** The recorded output of each of these cells that readers may see, by the cell's id. */
export async function recorded(
  lesson: LessonIR,
  cells = lesson.cells,
): Promise<ReadonlyMap<string, CellResult>> {
  const results = new Map<string, CellResult>();
  for (const { id } of cells) {
    const result = await recordedResult(lesson, `${id}.json`);
    if (result === null) continue;
    if (!usesHiddenSolution(lesson, id)) results.set(id, result);
    // The page must still know that a cell only defines names, so that it promises no output.
    else if (isSilent(result)) results.set(id, { cell: id, outputs: [], error: null, events: 0 });
  }
  return results;
}

/** Whether a cell shows nothing of its own. An output with `from` is a print of earlier code. */
const isSilent = ({ outputs, error }: CellResult) =>
  error === null && outputs.every((output) => "from" in output);

/** The recorded verdicts on the answers to an exercise. */
export type RecordedVerdicts = {
  /** The reason why each wrong answer fails, by the answer's name. */
  readonly wrong?: Readonly<Record<string, string>>;
  /** The hashes of the test in all its wordings. */
  readonly test?: { readonly wordings: readonly string[] };
  readonly baseline?: Baseline;
  readonly rules?: TaskRules;
  readonly probes?: readonly Probe[];
  /** The hash of each wrong answer's pattern, by the answer's name. */
  readonly patterns?: Readonly<Record<string, string>>;
};

/** The verdicts that readers may get; null if the exercise is not recorded. */
export async function recordedVerdicts(lesson: LessonIR, id: string): Promise<RecordedVerdicts | null> {
  const verdicts = await recording<RecordedVerdicts>(lesson, `exercises/${id}.json`);
  const exercise = lesson.exercises.find((each) => each.id === id)!;
  return verdicts && selectPublishedVerdicts(lesson, exercise, verdicts);
}

/** For each exercise of an assignment, the answers that take no work. */
export function findUnearnedCode(
  tasks: readonly Extract<Task, { exercise: unknown }>[],
  assignment: Assignment,
): Promise<string[][]> {
  const reader = open();
  return Promise.all(
    tasks.map(({ lesson, exercise }) => listUnearnedCode(reader, lesson, exercise, assignment)),
  );
}

/** The lesson, with the recorded baselines of the exercises that name a scene. */
export async function withBaselines(lesson: LessonIR): Promise<LessonIR> {
  const exercises = lesson.exercises.map(async (exercise) => {
    const baseline = exercise.scene && (await recordedVerdicts(lesson, exercise.id))?.baseline;
    return baseline ? { ...exercise, baseline } : exercise;
  });
  return { ...lesson, exercises: await Promise.all(exercises) };
}

/** The recorded result of a cell or a drill, read for drawing. */
export async function recordedResult<Result extends CellResult = CellResult>(
  lesson: LessonIR,
  name: string,
): Promise<Result | null> {
  const result = await recording<Result>(lesson, name);
  return result && readResult(result);
}

/**
 * The value in a file of the lesson's folder `recorded`; null if there is no such file, or if it is outdated. Recordings are read here and never
 * imported: the bundler shortened numbers, so that a page showed 100.000875 for a recorded 100.00087500000001.
 */
async function recording<Value>(lesson: LessonIR, name: string): Promise<Value | null> {
  if (isOutdated(lesson, name)) return null;
  const path = `${recordingsFolder(lesson)}/${name}`;
  const text = await recordedText(lesson, path);
  if (text === null) return null;
  const reading = readRecording(text, { file: path, slug: lesson.slug });
  if (!reading.ok) throw new Error(report(reading.problems));
  return reading.value as Value;
}

/** `lightcone dev` records neither guides nor included lessons. */
function isOutdated(lesson: LessonIR, name: string): boolean {
  const known = shared.lightconeRecordedCode;
  if (known === undefined || lesson.isGuide || lesson.reuse === "included") return false;
  if (!codeHashes.has(lesson)) codeHashes.set(lesson, hashRecordedCode(lesson));
  const key = `${lesson.slug}/${name.replace(/\.json$/, "")}`;
  return known[key] !== codeHashes.get(lesson)![key];
}

const codeHashes = new WeakMap<LessonIR, CodeHashes>();

async function recordedText({ isGuide }: LessonIR, path: string): Promise<string | null> {
  if (isGuide) return openCourse(guidesFolder()).text(posix.relative("docs", path));
  const given = shared.lightconeRecordings;
  return given ? (given[posix.normalize(path)] ?? null) : open().text(inCourse(path));
}

/** The content of a file in the course; null if there is none. */
export const fileAt = (path: string): Promise<Uint8Array | null> => open().bytes(path);

/** Whether a reader can run, edit or answer anything in a lesson. */
export const hasWork = ({ cells, exercises, questions, inputs, drills = [] }: LessonIR): boolean =>
  [cells, exercises, questions, inputs, drills].some(({ length }) => length > 0);

/** A path from the folder of the course, given the name in messages, which may begin with that folder. */
const inCourse = (name: string) => name.slice(open().nameOf("").length);
