import { join } from "node:path";
import type { CourseReader, Loaded } from "@lightcone/mdx/load";
import { formatFailure } from "@lightcone/cells/code-failure";
import { libraryFile } from "../course/course-files.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import { openCourseAt } from "../course/load.ts";
import type { Locate } from "../course/locate.ts";
import type { ResultCache } from "../cache/result-cache.ts";
import { formatProblem, type Problem } from "../course/problem.ts";
import { loadModules } from "./course-modules.ts";
import { moduleFilesOf, type ModuleFiles } from "../course/module-files.ts";
import { typesOfModules } from "./module-types.ts";
import { siteModules, type SiteModules } from "./site-modules.ts";

export type ModuleOptions = {
  readonly locate: Locate;
  readonly stallSeconds: number;
  readonly cache?: ResultCache | null | undefined;
};

/**
 * Bundles the modules of a course, checks their types, and loads each once. The first step that finds problems is the last. The
 * value is null if the course has no modules.
 */
export async function checkModules(
  course: CourseReader,
  options: ModuleOptions,
  files = moduleFilesOf(course),
): Promise<Loaded<SiteModules | null>> {
  const { locate, stallSeconds } = options;
  const cache = options.cache ?? undefined;
  if (files === null) return { ok: true, value: null };
  const bundled = await loadModules(course);
  if (!bundled.ok) return bundled;
  const typed = typesOfModules(files, cache);
  if (!typed.ok) return typed;
  const library = locate(join(course.folder, libraryFile));
  // A module fails together with those that it imports. These have fewer files, so the cause comes first.
  const sizeOf = (name: string) => Object.keys(typed.value.get(name)!.files).length;
  const names = [...files.entries.keys()].sort((a, b) => sizeOf(a) - sizeOf(b));
  const problems = await loadingProblems(names, files, {
    library,
    stallSeconds,
    cache,
    modules: bundled.value,
  });
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, value: siteModules(bundled.value, typed.value, files.folder) };
}

/** Gives a build the modules of the course in a folder. Rejects with their problems, in the words of `check`. */
export const modulesForSite =
  (options: ModuleOptions & { readonly cwd: string }) =>
  async (folder: string): Promise<SiteModules | null> => {
    const checked = await checkModules(openCourseAt(folder, { cwd: options.cwd }), options);
    if (!checked.ok) throw new Error(checked.problems.map(formatProblem).join("\n\n"));
    return checked.value;
  };

/** More events than a cell is likely to have. Each cell that imports a module pays for them from its own budget. */
const budget = 10_000_000;

async function loadingProblems(
  names: readonly string[],
  files: ModuleFiles,
  options: ExecuteOptions,
): Promise<Problem[]> {
  const requests = names.map((id) => ({ chain: [{ id, source: `import "${id}";` }], seed: 1, budget }));
  const results = await execute(requests, options).catch((error: unknown) => {
    if (error instanceof LibraryError) return []; // the lessons report it
    throw error;
  });
  const problems = new Map<string, Problem>();
  for (const { cell, error } of results) {
    if (error === null) continue;
    const cause = error.detail?.code === "module-failed" ? error.detail.cause : formatFailure("It", error);
    if (problems.has(cause)) continue;
    problems.set(cause, {
      file: files.nameOf(files.entries.get(cell)!),
      line: 1,
      column: 1,
      cause,
      message: `this module fails while it loads: ${cause}`,
      hint: "Correct its code outside functions, or remove the package that fails. Modules run without Node, a page, a clock and a network.",
    });
  }
  return [...problems.values()];
}
