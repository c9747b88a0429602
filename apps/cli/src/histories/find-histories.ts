import type { Dirent } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";

/** The files of a Jepsen or Maelstrom run that contain its history, the most exact one first. */
const recordings = ["history.edn", "history.txt", "jepsen.log"].flatMap((name) => [name, `${name}.gz`]);

/** Files that only the folder of a run has. */
const marks = ["results.edn", "jepsen.log", "test.jepsen", "test.fressian"];

/**
 * Files that are never histories. Any other file is checked, so a damaged history is reported instead of skipped.
 */
const foreign =
  /^(readme|license|notice|changelog|makefile)(\.\w+)?$|^(results\.edn|deps\.edn|package(-lock)?\.json)$|\.(png|jpe?g|gif|svg|pdf|html?|css|md|jepsen|fressian|pcap|dot|gnuplot|tex|thy|c|h|cpp|clj|go|py|rs|java|m?js|ts|sh|ya?ml|toml|xml)$/i;

/** The paths in a folder that are checked, and those that are left out. */
export type Found = { readonly histories: string[]; readonly skipped: string[] };

/** The history in the folder of a Jepsen run; null if the folder has none. */
export async function historyOfRun(folder: string): Promise<string | null> {
  for (const name of recordings) if (await isFile(join(folder, name))) return join(folder, name);
  return null;
}

/** The history in a folder that `lightcone test --out` wrote; null if the folder has none. */
export async function historyOfTest(folder: string): Promise<string | null> {
  const path = join(folder, "history.jsonl");
  return (await isFile(path)) ? path : null;
}

/** A sentence that points to the `history.edn` beside another file of a run; null if there is none. */
export async function hintBeside(path: string): Promise<string | null> {
  if (
    !/^(history\.(txt|fressian)|jepsen\.log|results\.edn|test\.(jepsen|fressian))(\.gz)?$/.test(
      basename(path),
    )
  )
    return null;
  const best = basename((await historyOfRun(dirname(path))) ?? "");
  return best.startsWith("history.edn")
    ? `The same folder contains ${best}, which records the run more exactly: check that file.`
    : null;
}

/**
 * The files in a folder and its subfolders, by name, without those that begin with a dot. A run counts once: its other
 * recordings and its subfolders, which hold node logs and copies of single keys, are skipped. So are links to folders,
 * such as `latest`.
 */
export async function findHistories(
  folder: string,
  found: Found = { histories: [], skipped: [] },
): Promise<Found> {
  const all = await readdir(folder, { withFileTypes: true }).catch(() => null);
  if (all === null) {
    found.histories.push(folder);
    return found;
  } // the attempt to read it reports the reason
  const entries = all.filter(({ name }) => !name.startsWith(".")).sort((a, b) => (a.name < b.name ? -1 : 1));
  const best = await historyOfRun(folder);
  const isRun =
    basename(best ?? "").startsWith("history.") && entries.some(({ name }) => marks.includes(name));
  for (const entry of entries) {
    const path = join(folder, entry.name);
    const isCopy =
      path !== best && (recordings.includes(entry.name) || (isRun && entry.name === "history.json"));
    if (entry.isDirectory() && !isRun) await findHistories(path, found);
    else if (isCopy || foreign.test(entry.name) || !(await mayBeFile(entry, path))) found.skipped.push(path);
    else found.histories.push(path);
  }
  return found;
}

/** A broken link counts as a file, so that it is reported. */
const mayBeFile = async (entry: Dirent, path: string): Promise<boolean> =>
  entry.isSymbolicLink() ? ((await stat(path).catch(() => null))?.isFile() ?? true) : entry.isFile();

const isFile = async (path: string): Promise<boolean> =>
  (await stat(path).catch(() => null))?.isFile() ?? false;
