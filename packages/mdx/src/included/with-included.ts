/** Lets a course reuse the lessons and labs that come with Lightcone. */
import { textsOf } from "../model/contents.ts";
import { openFolder, type CourseFolder } from "../files/course-folder.ts";
import { readText } from "../files/course-texts.ts";
import type { Course } from "../model/ir.ts";
import type { CourseReader } from "../course/reader.ts";
import {
  type Loaded,
  readablePart,
  readingProblems,
  type Salvageable,
  withProblems,
} from "../diagnostics/problem.ts";
import { readReferences, type References } from "../references/references.ts";
import { adaptLinks, linksForCopy } from "./adapt-links.ts";
import { builtInFolder, isIncluded, reuseOf } from "../model/reuse.ts";
import { adaptMentions, mergeReferences, type BothReferences } from "./merge-references.ts";
import { reusedLab, reusedLesson } from "./prerequisites.ts";
import { select, type Selection } from "./selection.ts";

const reusedTexts = (course: Course) => textsOf(course).filter(({ from }) => from !== undefined);

/** Hints and explanations are in folders beside the lesson's own file. */
const belongsTo = (lessonFile: string, file: string) =>
  file === lessonFile ||
  ["exercises/", "repairs/"].some((folder) => file.startsWith(lessonFile.replace(/[^/]+$/, folder)));

const isReused = (course: Course, file: string) =>
  reusedTexts(course).some(({ path }) => belongsTo(path, file)) ||
  course.reusedLabs?.some((path) => file.startsWith(`${path}/`));

/** A reader that also knows the entries with `from`. It reads nothing of the built-in course if there are none. */
export function withIncluded(
  own: CourseFolder,
  builtIn: CourseFolder,
  open: (folder: CourseFolder, complete?: (written: Course) => Promise<Loaded<Course>>) => CourseReader,
): CourseReader {
  const mounted = mount(own, builtIn);
  const adapted = { ...mounted, read: readAdapted };
  const reader = open(adapted, complete);
  const original = open(builtIn);
  const table = own.nameOf("course.json");
  let selected: Selection | null = null;
  let merged: Promise<Loaded<References>> | undefined;

  async function complete(written: Course): Promise<Loaded<Course>> {
    if (reusedTexts(written).length === 0 && !written.reusedLabs) return { ok: true, value: written };
    const offered = await original.course();
    if (!offered.ok) return { ok: false, problems: offered.problems };
    const chosen = select(written, offered.value, table);
    if (!chosen.ok) return chosen;
    selected = chosen.value;
    return { ok: true, value: selected.course };
  }

  async function selection(): Promise<Selection | null> {
    await reader.course(); // calls `complete`
    return selected;
  }

  const bothReferences = async () => pair(await reader.references(), await original.references());

  async function readAdapted(path: string): Promise<Uint8Array | null> {
    const chosen = /\.mdx?$/.test(path) ? await selection() : null;
    if (chosen === null || !isReused(chosen.course, path)) return mounted.read(path);
    const [text, both] = await Promise.all([readText(mounted, path), bothReferences()]);
    if (!text.ok || text.value === null) return mounted.read(path);
    const references = readablePart(both);
    const named = isIncluded(path) && references ? adaptMentions(text.value, references) : text.value;
    return new TextEncoder().encode(adaptLinks(named, chosen, reuseOf(path)));
  }

  async function loadReferences(): Promise<Loaded<References>> {
    const chosen = await selection();
    if (chosen === null) return reader.references();
    const both = await bothReferences();
    const references = readablePart(both);
    if (references === undefined) return { ok: false, problems: readingProblems(both) };
    // The course's own texts count too: they may rely on a term or a work that a reused lesson mentioned before an upgrade.
    const read = await Promise.all(textsOf(chosen.course).map(({ path }) => readText(adapted, path)));
    const texts = read.flatMap((text) => (text.ok ? (text.value ?? []) : []));
    const papers = chosen.course.syllabus?.weeks.flatMap(({ paper }) => paper ?? []) ?? [];
    return withProblems(mergeReferences(references, texts, papers), readingProblems(both));
  }

  return {
    ...reader,
    async lesson(entry) {
      const [lesson, chosen] = await Promise.all([reader.lesson(entry), selection()]);
      const text = readablePart(lesson);
      if (text === undefined || chosen === null || entry.from === undefined) return lesson;
      return withProblems(reusedLesson(text, entry, chosen, table), readingProblems(lesson));
    },
    async lab(path) {
      const [lab, chosen] = await Promise.all([reader.lab(path), selection()]);
      if (!lab.ok || !chosen?.course.reusedLabs?.includes(path)) return lab;
      return { ok: true, value: reusedLab(lab.value, path, chosen, table) };
    },
    references: () => (merged ??= loadReferences()),
  };
}

function pair(own: Loaded<References>, builtIn: Loaded<References>): Salvageable<BothReferences> {
  const readable = readablePart(own);
  const problems = readingProblems(own, builtIn);
  return readable && builtIn.ok
    ? withProblems({ own: readable, builtIn: builtIn.value }, problems)
    : { ok: false, problems };
}

/** A function that prepares a built-in text for copying, so that its links and mentions keep their meaning in a course. */
export async function textCopier(
  reader: CourseReader,
  original: CourseReader,
): Promise<Loaded<(text: string) => string>> {
  const [course, offered] = await Promise.all([reader.course(), original.course()]);
  if (!course.ok) return course;
  if (!offered.ok) return offered;
  const chosen = select(course.value, offered.value, reader.nameOf("course.json"));
  if (!chosen.ok) return chosen;
  const own = { ...openFolder(reader.folder), nameOf: reader.nameOf };
  const both = pair(await readReferences(own), await original.references());
  if (!both.ok) return both;
  return { ok: true, value: (text) => linksForCopy(adaptMentions(text, both.value), chosen.value) };
}

const inBuiltIn = (path: string) => path.slice(builtInFolder.length);

/** The folder of a course, with the built-in course in `builtInFolder`. */
const mount = (own: CourseFolder, builtIn: CourseFolder): CourseFolder => ({
  ...own,
  read: (path) => (isIncluded(path) ? builtIn.read(inBuiltIn(path)) : own.read(path)),
  hasFile: (path) => (isIncluded(path) ? builtIn.hasFile(inBuiltIn(path)) : own.hasFile(path)),
  locate: (path) => (isIncluded(path) ? builtIn.locate(inBuiltIn(path)) : own.locate(path)),
  list: async (path) =>
    isIncluded(path)
      ? (await builtIn.list(inBuiltIn(path))).map((file) => builtInFolder + file)
      : own.list(path),
  pathOf(name) {
    const path = name.slice(own.nameOf("").length);
    return isIncluded(path) ? builtIn.pathOf(builtIn.nameOf(inBuiltIn(path))) : own.pathOf(name);
  },
});
