/** The build of one course. An export writes all of its files, and a preview writes those that a browser asks for. */
import { cp } from "node:fs/promises";
import { basename, join } from "node:path";
import type { LessonIR } from "@lightcone/mdx";
import { openCourseModules, type Modules } from "../cell-modules/course-modules.ts";
import { describeOmitted, selectPublishedModules } from "../cell-modules/published-modules.ts";
import { compiled } from "../folders.ts";
import { moveScripts } from "../html/base-path.ts";
import { prepareOffline } from "../offline/manifests.ts";
import {
  lessonsOf,
  requireCompiledSite,
  startRenderer,
  type Course,
  type Recordings,
  type Renderer,
} from "../render/renderer.ts";
import type { BuildCache } from "./build-cache.ts";
import { withManualCached } from "./cached-manual.ts";
import { openPages } from "./export-pages.ts";

export type BuildOptions = Omit<Course, "generated" | "isExport" | "stays"> & {
  /** Keeps results for the next build, which writes the same files with it as without it. */
  readonly cache?: BuildCache | undefined;
  /** The own modules of the course in a folder. Rejects with their mistakes. */
  readonly modulesOf?: (folder: string) => Promise<Modules | null>;
  /** The current outputs of the lessons of that course. By default, the site shows the files in `recorded/` as they are. */
  readonly recordingsOf?: (
    folder: string,
    lessons: readonly LessonIR[],
    shownAs?: string,
  ) => Promise<Recordings>;
};

/** Copies the scripts and the modules for cells to `out`, and starts the renderer. Rejects with all mistakes of the course. */
export async function openBuild({ modulesOf, recordingsOf, cache, ...course }: BuildOptions, out: string) {
  requireCompiledSite();
  const { folder, basePath = "" } = course;
  const own = folder === undefined || modulesOf === undefined ? null : await modulesOf(folder);
  const modules = own ? openCourseModules(null) : null;
  let renderer: Renderer | undefined;
  const close = async () => {
    await renderer?.close();
    modules?.close();
  };
  try {
    renderer = await startRenderer({ ...course, generated: modules?.generated, stays: true, isExport: true });
    const reading = lessonsOf(renderer);
    reading.catch(() => {}); // it reads the course while the files are copied, and is awaited below
    await cp(compiled.scripts, join(out, "_next/static"), { recursive: true });
    // Only the renderer reads the data of the reference.
    await cp(compiled.files, out, { recursive: true, filter: (path) => basename(path) !== "reference.json" });
    if (basePath !== "") await moveScripts(join(out, "_next/static/chunks"), basePath);
    const lessons = await reading;
    const published = await selectPublishedModules(renderer, own);
    modules?.replace(published);
    modules?.addTo(out);
    if (recordingsOf !== undefined)
      await renderer.setRecordings(await recordingsOf(folder ?? compiled.builtIn, lessons, course.shownAs));
    const forOffline = await prepareOffline(out, basePath);
    const withCache =
      cache && withManualCached(cache, { compiled, course: folder ?? compiled.builtIn, basePath, out });
    const pages = await openPages(renderer, out, basePath, forOffline, withCache);
    return { ...pages, notices: describeOmitted(own, published), close };
  } catch (error) {
    await close();
    throw error;
  }
}
