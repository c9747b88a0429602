/** Lets `check` go on with the sound modules of a course. */
import { readdirSync, readFileSync } from "node:fs";
import { join, parse, resolve } from "node:path";
import type { CourseReader } from "@lightcone/mdx/load";
import { foldByCause, type Problem } from "../course/problem.ts";
import { checkModules, type ModuleOptions } from "./check-modules.ts";
import { restrictModules } from "./course-modules.ts";
import { type ModuleFiles, moduleFilesOf } from "../course/module-files.ts";

/** The problems of all modules, and the names of those that cannot be used. Afterward, the reader has only the others. */
export async function setAsideBrokenModules(course: CourseReader, options: ModuleOptions) {
  const problems: Problem[] = [];
  const broken: string[] = [];
  for (let files = moduleFilesOf(course); files !== null;) {
    const checked = await checkModules(course, options, files);
    if (checked.ok) break;
    problems.push(...checked.problems);
    broken.push(...affectedModules(files, checked.problems));
    const entries = new Map([...files.entries].filter(([name]) => !broken.includes(name)));
    files = entries.size === 0 ? null : { ...files, entries };
    restrictModules(course, files);
  }
  return { problems: foldByCause(problems), broken };
}

/**
 * The modules with a problem, and those that may import a file with one; all of them if the problems point to none. A broken file
 * has no syntax tree, so this function looks for the names of files in the texts.
 */
function affectedModules(
  { folder, entries, inside, nameOf }: ModuleFiles,
  problems: readonly Problem[],
): string[] {
  const texts = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(?:ts|json)$/.test(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => inside(path) !== null)
    .map((path) => ({ path, text: readFileSync(path, "utf8") }));
  const affected = new Set(
    texts.map(({ path }) => path).filter((path) => problems.some(({ file }) => file === nameOf(path))),
  );
  for (const imported of affected) {
    const { dir, name } = parse(imported);
    const written = `/${name === "index" && dir !== folder ? parse(dir).base : name}`;
    for (const { path, text } of texts) if (text.includes(written)) affected.add(path);
  }
  const names = [...entries].filter(([, path]) => affected.has(resolve(path))).map(([name]) => name);
  return names.length > 0 ? names : [...entries.keys()];
}
