/** Writes the files of `grade`, but never over one that a person has changed. A hidden file beside them has their hashes. */
import { readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, extname, join, relative, resolve, sep } from "node:path";
import { hashOf, readLedger, saveLedger, type Ledger } from "./ledger.ts";

export type Outputs = {
  /**
   * Returns the name that was used: `name`, or one with "-new" if that file was changed.
   * @param hashesIn The folder for the hashes, if it is not the file's own.
   */
  write(name: string, content: string | Uint8Array, hashesIn?: string): Promise<string>;
  /** Removes the file and its versions with "-new", except `current` and those that a person has changed. Returns their names. */
  removeVersions(name: string, current: string | null): Promise<string[]>;
  /** The changed files, each with the file that was written instead, or null if there is none. */
  readonly spared: ReadonlyMap<string, string | null>;
  /** The ledger in the folder of a file. `close` saves any changes to it. */
  findLedger(name: string): Promise<Ledger>;
  /** Remembers the upload for a download. Returns whether an earlier run has made a different one from it. */
  recordUpload(name: string, download: Uint8Array, upload: string | Uint8Array): Promise<boolean>;
  /** Saves the ledgers. */
  close(): Promise<void>;
};

/** Whether `grade` has written this file, and whether it still has that content. */
export async function findOrigin(path: string, content: Uint8Array): Promise<"ours" | "edited" | "unknown"> {
  const hash = (await readLedger(dirname(path))).hashes.get(basename(path));
  if (hash === undefined) return "unknown";
  return hash === hashOf(content) ? "ours" : "edited";
}

export function openOutputs(cwd: string): Outputs {
  const ledgers = new Map<string, Ledger>();
  const spared = new Map<string, string | null>();

  async function openLedger(folder: string): Promise<Ledger> {
    if (!ledgers.has(folder)) ledgers.set(folder, await readLedger(folder));
    return ledgers.get(folder)!;
  }

  async function tryToWrite(path: string, content: string | Uint8Array, folder: string): Promise<boolean> {
    const found = await stat(path).catch(() => null);
    if (path.startsWith("/dev/") || found?.isFile() === false) {
      await writeFile(path, content); // a stream has nothing to lose
      return true;
    }
    const ledger = await openLedger(folder);
    const key = relative(folder, path).replaceAll(sep, "/");
    const harmless = [ledger.hashes.get(key), hashOf(content), hashOf("")];
    if (found !== null && !harmless.includes(hashOf(await readFile(path)))) return false;
    await writeFile(path, content);
    ledger.hashes.set(key, hashOf(content));
    return true;
  }

  return {
    spared,
    async write(name, content, hashesIn = dirname(name)) {
      const ending = extname(name);
      const stem = name.slice(0, name.length - ending.length);
      let used = name;
      for (let copy = 1; !(await tryToWrite(resolve(cwd, used), content, resolve(cwd, hashesIn))); copy++)
        used = `${stem}-new${copy > 1 ? `-${copy}` : ""}${ending}`;
      if (used !== name) spared.set(name, used);
      return used;
    },
    async removeVersions(name, current) {
      const folder = resolve(cwd, dirname(name));
      const { hashes } = await openLedger(folder);
      const removed: string[] = [];
      for (const entry of await readdir(folder, { withFileTypes: true })) {
        const isVersion = entry.name.replace(/-new(-\d+)?(?=(\.[^.]*)?$)/, "") === basename(name);
        const version = name.slice(0, -basename(name).length) + entry.name;
        if (!entry.isFile() || !isVersion || version === current) continue;
        const path = join(folder, entry.name);
        const content = await readFile(path);
        if (hashes.get(entry.name) === hashOf(content)) {
          await rm(path);
          hashes.delete(entry.name);
          removed.push(version);
        } else if (current === null && version === name && content.length > 0) spared.set(name, null);
      }
      return removed;
    },
    findLedger: (name) => openLedger(resolve(cwd, dirname(name))),
    async recordUpload(name, download, upload) {
      const { uploads } = await openLedger(resolve(cwd, dirname(name)));
      const key = hashOf(download);
      const earlier = uploads.get(key);
      const isRevised = earlier !== undefined && earlier !== hashOf(upload);
      // Once there are two results, the instructor may have uploaded either.
      if (isRevised) uploads.set(key, "several");
      else if (upload.length > 0) uploads.set(key, hashOf(upload));
      return isRevised;
    },
    async close() {
      for (const [folder, ledger] of ledgers) await saveLedger(folder, ledger);
    },
  };
}
