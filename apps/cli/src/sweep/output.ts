/** Writes the results of sweeps. */
import { randomUUID } from "node:crypto";
import { mkdir, open, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join, parse } from "node:path";
import { type Identity, isWholeSummary } from "./part-file.ts";
import { messageOf, SweepError } from "./sweep-error.ts";

/** The beginning of the names of a sweep's files. */
export const stemOf = ({ module, export: name }: Identity): string =>
  parse(module).name + (name === "default" ? "" : `-${encodeURIComponent(name)}`);

export const summaryNameOf = (sweep: Identity): string => `${stemOf(sweep)}.summary.json`;

/** The name is random, because processes on two machines may have the same id. `merge` skips hidden files. */
const draftOf = (path: string): string => join(dirname(path), `.${basename(path)}.${randomUUID()}.tmp`);

/** Creates the folder of a file and tries to write there, so that a long sweep does not fail only at its end. */
export async function prepareOutput(path: string): Promise<void> {
  try {
    if ((await stat(path).catch(() => null))?.isFile() === false) throw new Error("it is not a regular file");
    await mkdir(dirname(path), { recursive: true });
    const draft = draftOf(path);
    await writeFile(draft, "");
    await rm(draft);
  } catch (error) {
    throw new SweepError(`${path} cannot be written (${messageOf(error)}). Choose another place with --out.`);
  }
}

/** The same for a summary, which may replace only an earlier summary. */
export async function prepareSummary(path: string): Promise<void> {
  await prepareOutput(path);
  const present = await readFile(path, "utf8").catch(() => "");
  if (present !== "" && !isWholeSummary(present))
    throw new SweepError(`${path} exists and is not a summary. Choose another file with --out.`);
}

/** Writes a file so that readers see all of it or none of it, even if the machine fails or two tasks write at once. */
export async function writeAtomically(path: string, text: string): Promise<void> {
  const draft = draftOf(path);
  try {
    const file = await open(draft, "wx");
    try {
      await file.writeFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(draft, path);
  } catch (error) {
    await rm(draft, { force: true }).catch(() => {}); // the first error is the one to report
    throw new SweepError(
      `${path} cannot be written (${messageOf(error)}). Save the next line as that file.\n${text.trimEnd()}`,
    );
  }
}
