import type { CourseReader, Loaded } from "@lightcone/mdx/load";
import { LibraryError } from "../execute/run-in-thread.ts";
import { formatProblem } from "../course/problem.ts";
import { type ModuleFiles, moduleFilesOf } from "../course/module-files.ts";
import type { CourseModules } from "../execute/with-modules.ts";

const bundled = new WeakMap<CourseReader, Promise<Loaded<CourseModules>>>();

/** Bundles the modules of a course, once for each reader. Without modules, the bundler is not loaded. */
export function loadModules(course: CourseReader): Promise<Loaded<CourseModules>> {
  if (!bundled.has(course)) bundled.set(course, bundle(moduleFilesOf(course)));
  return bundled.get(course)!;
}

/** From now on, the reader has only these modules. */
export function restrictModules(course: CourseReader, files: ModuleFiles | null): void {
  bundled.set(course, bundle(files));
}

async function bundle(files: ModuleFiles | null): Promise<Loaded<CourseModules>> {
  if (files === null) return { ok: true, value: { scripts: new Map(), packageFiles: new Map() } };
  return (await import("./bundle.ts")).bundleModules(files);
}

/**
 * The modules of a course, for `execute`.
 * @throws {LibraryError} with their problems.
 */
export async function modulesOf(course: CourseReader): Promise<CourseModules> {
  const loaded = await loadModules(course);
  if (!loaded.ok) throw new LibraryError(`\n${loaded.problems.map(formatProblem).join("\n")}`);
  return loaded.value;
}
