/** Records and checks the guides with the code for lessons. */
import { pathToFileURL } from "node:url";
import type { LessonIR } from "@lightcone/mdx";
import { brokenLinks, guideAnchors, notebookSlug, openManual } from "@lightcone/mdx/manual";
import { builtFile } from "../../src/built/built.ts";
import type { ResultCache } from "../../src/cache/result-cache.ts";
import { type Outcome, recordLesson } from "../../src/check/lesson.ts";
import { checkLesson } from "../check-lesson.ts";
import type { OpenContext } from "../../src/cells/context.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { formatProblem, type Problem } from "../../src/course/problem.ts";
import type { Runner } from "../../src/execute/execute.ts";
import { course } from "../../src/course/folders.ts";
import { createTypeCheck, type TypeCheck } from "../../src/types/type-check.ts";

/** `record` and `check` return the problems of a guide, including its warnings. */
export async function openGuides(folder: string, cache?: ResultCache) {
  const { names: modules } = (await import(pathToFileURL(builtFile("library")).href)) as {
    names: readonly string[];
  };
  const builtIn = openCourseAt(course);
  const manual = openManual(folder, { modules, references: builtIn.references, isStrict: true });
  const slugs = await manual.slugs();
  const readings = new Map(
    await Promise.all(slugs.map(async (slug) => [slug, await manual.guide(slug)] as const)),
  );
  const pages = new Map<string, readonly string[]>(
    modules.map((name) => [name.slice("lightcone/".length), []]),
  );
  for (const [slug, guide] of readings) pages.set(slug, guide.ok ? guideAnchors(guide.value) : []);
  const runners: Runner[] = [];
  const checkTypes = createTypeCheck(cache);
  const typeCheck: TypeCheck = (cells, _folder, asides) => checkTypes(cells, course, asides);

  function runOn(slug: string, lesson: LessonIR, run: typeof checkLesson, endings = false) {
    // A guide has the library and the references of our course, but not its editorial rules.
    const reader: OpenContext["course"] = {
      ...builtIn,
      course: async () => ({
        ok: true,
        value: { title: "", description: "", opening: null, parts: [], paths: [] },
      }),
      lesson: async () => ({ ok: true, value: lesson }),
      pathOf: manual.folder.pathOf,
    };
    const context = { root: course, course: reader, typeCheck, stallSeconds: 120, runners, cache, endings };
    return run(context, { slug, path: lesson.file });
  }

  /** The results of a guide's cells, and the endings of its games. */
  async function play(slug: string): Promise<Outcome> {
    const guide = readings.get(slug)!;
    return guide.ok ? runOn(slug, guide.value.lesson, checkLesson, true) : guide;
  }

  async function problemsOf(slug: string, run: typeof checkLesson): Promise<readonly Problem[]> {
    const guide = readings.get(slug)!;
    if (!guide.ok) return guide.problems;
    const { lesson } = guide.value;
    const outcome = await runOn(slug, lesson, run);
    return [
      ...(outcome.ok ? (outcome.warnings ?? []) : outcome.problems),
      ...(run === checkLesson ? brokenLinks(lesson, pages) : []),
    ];
  }

  const worded = (slug: string, problems: readonly Problem[]) =>
    problems.map((problem) =>
      formatProblem(problem).replace(
        `npx --no lightcone record --lesson ${notebookSlug(slug)}`,
        `npm run manual -- ${slug}`,
      ),
    );
  return {
    slugs,
    play,
    record: async (slug: string) => worded(slug, await problemsOf(slug, recordLesson)),
    check: async (slug: string) => worded(slug, await problemsOf(slug, checkLesson)),
    close: () => Promise.all(runners.map((runner) => runner.end())),
  };
}
