import type { CourseReader, Loaded } from "@lightcone/lessons/load";
import { LibraryError } from "../execute/run-in-thread.ts";
import { formatProblem } from "../course/problem.ts";
import { type ModuleFiles, moduleFilesOf } from "./module-files.ts";

/** The code of a `Script` of the runtime, and the scripts and the modules of Lightcone that it imports. */
export type ModuleScript = { readonly code: string; readonly needs: readonly string[] };

/** A course's own modules, ready to run. */
export type CourseModules = {
  /** The modules and the code that they share, by name. */
  readonly scripts: ReadonlyMap<string, ModuleScript>;
  /** The paths of the third-party files in the scripts. */
  readonly packageFiles: readonly string[];
};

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
  if (files === null) return { ok: true, value: { scripts: new Map(), packageFiles: [] } };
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
