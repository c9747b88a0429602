/** Writes the files of `grade`, but never over one that a person has changed. A hidden file beside them has their hashes. */
import { createHash } from "node:crypto";
import { readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, extname, join, relative, resolve, sep } from "node:path";
import { z } from "zod";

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
  /** Remembers when the rows of these students were downloaded. Returns whether a run in the file's folder has had newer ones. */
  recordDownload(name: string, students: readonly string[], moment: Date): Promise<boolean>;
  /** Remembers the upload for a download. Returns whether an earlier run has made a different one from it. */
  recordUpload(name: string, download: Uint8Array, upload: string | Uint8Array): Promise<boolean>;
  /** Saves the hashes and moments. */
  close(): Promise<void>;
};

const ledgerName = ".lightcone-graded.json";
const texts = z.record(z.string(), z.string());
const ledgerSchema = z.object({
  version: z.literal(1),
  hashes: texts,
  downloads: texts.default({}),
  times: texts.default({}),
  uploads: texts.default({}),
});

type Ledger = Readonly<Record<"hashes" | "downloads" | "uploads", Map<string, string>>>;

const hashOf = (content: string | Uint8Array) => createHash("sha256").update(content).digest("hex");

const largestZoneOffsetMs = 14 * 60 * 60 * 1000;

/**
 * Releases before 1.4.0 stored when each row was last graded, as in "2026-12-04 09:30", in an unknown time zone.
 * Its worksheet was downloaded after that, so not before the moment at which the first zone had that time.
 */
function earliestDownloads(times: Readonly<Record<string, string>>): [string, string][] {
  return Object.entries(times).flatMap(([student, time]) => {
    const momentMs = Date.parse(`${time.replace(" ", "T")}Z`) - largestZoneOffsetMs;
    // A time in the future is from another calendar, and would make every worksheet look outdated.
    return momentMs <= Date.now() ? [[student, new Date(momentMs).toISOString()]] : [];
  });
}

/** Without a readable ledger, every file counts as changed. */
async function readLedger(folder: string): Promise<Ledger> {
  try {
    const { hashes, downloads, times, uploads } = ledgerSchema.parse(
      JSON.parse(await readFile(join(folder, ledgerName), "utf8")),
    );
    return {
      hashes: new Map(Object.entries(hashes)),
      downloads: new Map([...earliestDownloads(times), ...Object.entries(downloads)]),
      uploads: new Map(Object.entries(uploads)),
    };
  } catch {
    return { hashes: new Map(), downloads: new Map(), uploads: new Map() };
  }
}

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
    async recordDownload(name, students, moment) {
      const { downloads } = await openLedger(resolve(cwd, dirname(name)));
      const time = moment.toISOString();
      const current = students.filter((student) => time >= (downloads.get(student) ?? ""));
      for (const student of current) downloads.set(student, time);
      return current.length < students.length;
    },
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
      for (const [folder, { hashes, downloads, uploads }] of ledgers)
        await writeFile(
          join(folder, ledgerName),
          JSON.stringify({
            version: 1,
            hashes: Object.fromEntries(hashes),
            downloads: Object.fromEntries(downloads),
            uploads: Object.fromEntries(uploads),
          }),
        );
    },
  };
}
