/** Watches files, and repeats work after changes, but never twice at the same time. */
import { watch } from "node:fs";
import { watchFolders } from "./watch-folders.ts";

/** Editors write a file in several steps, and several files at once. Events within this time count as one change. */
const settleMs = 50;

/** Files that nobody writes by hand: those of editors, of systems and of packages. */
const isForeign = (path: string) => /(^|\/)(\.|node_modules(\/|$))|~$/.test(path);

/**
 * Watches a folder and everything in it.
 * @param listen gets the paths of the changed files, relative to the folder, with slashes
 * @returns stops watching
 */
export function onChanges(folder: string, listen: (paths: string[]) => void): () => void {
  const changed = new Set<string>();
  const settle = () => {
    const paths = [...changed];
    changed.clear();
    listen(paths);
  };
  const note = (reported: string) => {
    const path = reported.replaceAll("\\", "/");
    if (isForeign(path)) return;
    if (changed.size === 0) setTimeout(settle, settleMs);
    changed.add(path);
  };
  // On Linux, Node watches each file for itself, and loses a file that an editor replaces by a new one.
  if (process.platform === "linux") return watchFolders(folder, note);
  const watcher = watch(folder, { recursive: true }, (_event, path) => void (path !== null && note(path)));
  return () => watcher.close();
}

/**
 * Calls a function with the path of each changed file.
 * @returns stops watching
 */
export const onChange = (folder: string, listen: (path: string) => void): (() => void) =>
  onChanges(folder, (paths) => paths.forEach(listen));

/**
 * Makes work repeatable. A request during a run starts one more run afterwards. Each run prints its duration or its error; an error
 * does not stop later runs.
 * @returns requests a run, and resolves when it is done
 */
export function repeatable(
  name: string,
  work: () => Promise<unknown>,
  say: (sentence: string) => void = console.log,
): () => Promise<void> {
  let next: Promise<void> | null = null;
  let last: Promise<void> = Promise.resolve();
  const once = async () => {
    next = null;
    const begun = performance.now();
    try {
      await work();
      say(` ${name}: done in ${Math.round(performance.now() - begun)} ms`);
    } catch (error) {
      say(` ${name}: failed\n${error instanceof Error ? error.message : error}`);
    }
  };
  return () => {
    next ??= last = last.then(once);
    return next;
  };
}
