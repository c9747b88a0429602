/** Writes the folder `.lightcone` of a course, from which an editor reads schemas and types. Git ignores it, and `dev` does not watch it. */
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, posix } from "node:path";
import { builtFile } from "@lightcone/authoring/built";
import { mentionsServices, moduleFilesOf, provided } from "@lightcone/authoring/check";
import type { Problem } from "@lightcone/authoring/course";
import { openCourseAt } from "@lightcone/authoring/load";
import { isIncluded, textsOf, type CourseLesson } from "@lightcone/mdx";
import { elementTypes, jsonSchemas } from "@lightcone/mdx/editor";
import type { CourseReader } from "@lightcone/mdx/load";
import { declareWebNames } from "@lightcone/cells";
import { listImpliedImports } from "@lightcone/cells/implied-imports";
import type { CourseContext } from "../context.ts";
import { listFile } from "../courses/course-list.ts";
import { compilerSettings } from "./compiler-settings.ts";
import { lessonNames } from "./lesson-names.ts";
import { generated, mdxSyntax, pathFrom, schemaFile } from "./places.ts";

/** The folder that the author opens in an editor: that of the course, or the one around it. */
export function projectOf(course: string): string {
  const around = dirname(course);
  const isContent = basename(course) === "content" && existsSync(join(around, "package.json"));
  return isContent || existsSync(join(around, listFile)) ? around : course;
}

/**
 * Brings the folder up to date, if the settings of the course use it. `changed` limits the work to what these files of the course affect.
 * Returns a warning, or null: a course also works without the folder.
 */
export async function refreshGenerated(
  { course, cwd, cache }: Pick<CourseContext, "course" | "cwd" | "cache">,
  changed?: readonly string[],
): Promise<string | null> {
  const reader = openCourseAt(course, { cwd, cache });
  const settings = [
    join(reader.folder, "tsconfig.json"),
    join(reader.folder, "course.json"),
    join(projectOf(reader.folder), ".vscode/settings.json"),
  ];
  const texts = await Promise.all(settings.map(textOf));
  if (!texts.some((text) => text?.includes(`${generated}/`))) return null;
  try {
    await writeGenerated(reader, changed);
    return null;
  } catch (error) {
    return `warning: your editor may show outdated types, because ${reader.nameOf(generated)} cannot be written: ${(error as Error).message}`;
  }
}

/** Returns the problems of the files that cannot be read. A lesson with problems keeps its earlier declarations. */
export async function writeGenerated(
  reader: CourseReader,
  changed?: readonly string[],
): Promise<readonly Problem[]> {
  const folder = join(reader.folder, generated);
  const project = projectOf(reader.folder);
  const isWhole = changed === undefined || changed.includes("course.json") || !existsSync(folder);
  if (isWhole) {
    for (const home of new Set([reader.folder, project])) await writeSchemas(join(home, generated));
    await write(join(folder, "provided.d.ts"), provided);
    await write(join(folder, mdxSyntax), await readFile(join(builtFile("library"), "..", mdxSyntax), "utf8"));
  }
  const course = await reader.course();
  if (!course.ok) return course.problems;
  const references = await reader.references();
  await write(join(folder, "elements.d.ts"), elementTypes(references.ok ? references.value : undefined));

  const lessons = textsOf(course.value).filter(({ path }) => !isIncluded(path) && !/\.md$/i.test(path));
  const problems: Problem[] = [];
  for (const entry of lessons)
    if (isWhole || changed.some((path) => isBeside(path, entry)))
      problems.push(...(await writeNames(reader, entry)));
  await keepOnly(
    join(folder, "lessons"),
    lessons.map(({ slug }) => slug),
  );

  const labs = (course.value.labs ?? []).filter((path) => !isIncluded(path));
  const loaded = await Promise.all(labs.map((path) => reader.lab(path)));
  const hasAsyncLab = loaded.some((lab) => lab.ok && listImpliedImports(lab.value.tests).length > 0);
  const modules = moduleFilesOf(reader);
  const hasServices = hasAsyncLab || (modules !== null && mentionsServices(modules));
  await write(join(folder, "services.d.ts"), hasServices ? declareWebNames() : "");
  const settings = await compilerSettings({ course: reader.folder, lessons, labs });
  await write(join(folder, "tsconfig.json"), asJson(settings));
  return problems;
}

const isBeside = (path: string, lesson: CourseLesson) =>
  path.startsWith(posix.normalize(lesson.path).replace(/[^/]+$/, ""));

async function writeSchemas(folder: string): Promise<void> {
  await write(join(folder, ".gitignore"), "# Lightcone writes this folder.\n*\n");
  for (const [name, schema] of Object.entries(jsonSchemas()))
    await write(join(folder, schemaFile(name)), asJson(schema));
}

async function writeNames(reader: CourseReader, entry: CourseLesson): Promise<readonly Problem[]> {
  const lesson = await reader.lesson(entry);
  if (!lesson.ok) return lesson.problems;
  const folder = join(reader.folder, generated, "lessons", entry.slug);
  const files = lessonNames(lesson.value, (file) => pathFrom(folder, reader.pathOf(file)));
  for (const [name, text] of files) await write(join(folder, name), text);
  await keepOnly(folder, [...files.keys()]);
  return [];
}

const asJson = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;
const textOf = (path: string) => readFile(path, "utf8").catch(() => null);

/** An editor compiles again after every write, so equal files are left alone. */
async function write(path: string, text: string): Promise<void> {
  if ((await textOf(path)) === text) return;
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

async function keepOnly(folder: string, names: readonly string[]): Promise<void> {
  const kept = new Set(names);
  for (const name of await readdir(folder).catch(() => []))
    if (!kept.has(name)) await rm(join(folder, name), { recursive: true, force: true });
}
