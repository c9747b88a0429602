import { readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { Worker } from "node:worker_threads";
import { builtFile, optimizeLater } from "@lightcone/authoring/built";
import { libraryFile } from "@lightcone/authoring/course";
import type { CourseContext } from "../context.ts";
import { openBlocks } from "./blocks.ts";
import type { FromRecorder, RecorderData, ToRecorder, Unrecorded } from "./messages.ts";
import { serverOfParent } from "./parent-server.ts";
import { openUpdates, writtenAmong } from "./updates.ts";

/**
 * Serves the course while its author writes it. After a change, open pages show the new text at once, and the new outputs as soon as the
 * cells have run. Mistakes appear in the page and in the terminal. Returns the exit status when it is interrupted.
 */
export async function dev({ port }: { readonly port: number }, context: CourseContext): Promise<number> {
  const { course, cwd, print, installation, locate, cache, stallSeconds, interrupted } = context;
  const { serveCourse, onChanges } = await installation.loadSite();
  const shownAs = relative(cwd, course).replaceAll(sep, "/");
  const served =
    serverOfParent() ??
    (await serveCourse({
      folder: course,
      port,
      shownAs,
      live: true,
      engineFlags: optimizeLater === undefined ? [] : [optimizeLater],
      answerBlock: openBlocks({ course, shownAs, builtIn: installation.course }),
    }));
  print(
    `\n  The course is at ${served.url}\n  Every file that you save appears in the page. Ctrl+C ends this.\n\n`,
  );

  const data: RecorderData = {
    course,
    cwd,
    stallSeconds,
    library: locate(join(course, libraryFile)),
    cache: cache?.source ?? null,
  };
  const recorder = new Worker(builtFile("recorder"), { workerData: data });
  const record = (asked: ToRecorder) => recorder.postMessage(asked);

  let problems: Unrecorded = [];
  recorder.on("message", (message: FromRecorder) => {
    if ("warnings" in message) return message.warnings.forEach((text) => print(`${text}\n\n`));
    if ("hasRun" in message) return updates.onRun();
    if ("modules" in message) {
      served.setModules?.(message.modules);
      return void updates.update();
    }
    const found = message.problems;
    const before = new Map(problems);
    const now = new Map(found);
    for (const [slug, text] of now) if (before.get(slug) !== text) print(`✗ ${slug}\n\n${text}\n\n`);
    for (const slug of before.keys()) if (!now.has(slug)) print(`✓ ${slug}\n`);
    problems = found;
    served.note(found.length === 0 ? null : [...now.values()].join("\n\n"));
  });
  recorder.on("error", ({ message }) => print(`✗ The outputs of cells are no longer recorded: ${message}\n`));

  /** The mistake that prevents pages from being rendered. */
  let mistake: string | null = null;
  const render = async () => {
    const found = await served.update();
    if (found !== mistake) print(found === null ? "✓ The pages are shown again.\n" : `✗ ${found}\n\n`);
    mistake = found;
  };
  const updates = openUpdates(render, (path) => textAt(join(course, path)));
  const stop = onChanges(course, (changed) => {
    updates.onChanges(changed);
    const written = writtenAmong(changed);
    if (written.length > 0) record(written);
  });
  await updates.update();
  record(null);

  await interrupted();
  stop();
  updates.close();
  await Promise.all([recorder.terminate(), served.close()]);
  return 0;
}

function textAt(path: string): string | null {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return null; // it was removed, or is a folder
  }
}
