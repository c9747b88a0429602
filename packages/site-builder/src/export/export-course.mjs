// @ts-check
import { existsSync } from "node:fs";
import { cp, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { moveScripts } from "../html/base-path.mjs";
import { compressFolder } from "./compress.mjs";
import { openCourseDoors } from "../cell-modules/course-modules.mjs";
import { exportPages } from "./export-pages.mjs";
import { compiled } from "../folders.mjs";
import { prepareOffline } from "../offline/manifests.mjs";
import { partsOf, startRenderer } from "../render/renderer.mjs";

/** @typedef {(folder: string) => Promise<import("../cell-modules/course-modules.mjs").Modules | null>} ModulesOf Rejects with their mistakes. */

/**
 * Exports the site of a course to a folder: the pages with their policies and headers, and compressed copies. The folder is
 * replaced only if the course has no mistakes.
 * @param {import("../render/renderer.mjs").Course & { out: string, modulesOf?: ModulesOf }} course
 * @param {(name: string, work: () => Promise<unknown>) => Promise<unknown>} [step] Runs each step, for example to measure its time.
 */
export async function exportCourse({ out, modulesOf, ...course }, step = (_name, work) => work()) {
  const { basePath = "" } = course;
  const modules = course.folder === undefined ? null : await modulesOf?.(course.folder);
  const doors = modules ? openCourseDoors(modules) : null;
  const addScripts = async () => {
    await cp(compiled.scripts, join(out, "_next/static"), { recursive: true });
    // Only the renderer reads the data of the reference.
    await cp(compiled.files, out, {
      recursive: true,
      filter: (path) => !basename(path).startsWith("reference.json"),
    });
    doors?.addTo(out);
    if (basePath !== "") await moveScripts(join(out, "_next/static/chunks"), basePath);
  };
  await step("scripts, sandbox and pages", async () => {
    const renderer = await startRenderer({
      ...course,
      generated: doors?.generated,
      stays: true,
      isExport: true,
    });
    try {
      await partsOf(renderer); // rejects with all mistakes
      await rm(out, { recursive: true, force: true });
      await addScripts(); // the manifest of each page lists some of them
      await exportPages(renderer, out, basePath, await prepareOffline(out, basePath));
    } finally {
      await renderer.close();
    }
  }).finally(doors?.close);
  await step("compressed copies", () => compressFolder(out));
}

/** Whether a folder contains an export. @param {string} folder */
export const isExport = (folder) =>
  [".nojekyll", "_headers", "_next"].every((name) => existsSync(join(folder, name)));
