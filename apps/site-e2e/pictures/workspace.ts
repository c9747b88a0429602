/** The `lightcone` command of this repository, and folders for what it writes. */
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

export const root = join(import.meta.dirname, "../../..");

export const lightcone = (cwd: string, ...args: readonly string[]) =>
  promisify(execFile)(process.execPath, [join(root, "apps/cli/bin/lightcone.mjs"), ...args], { cwd });

export async function inTemporaryFolder<Result>(use: (folder: string) => Promise<Result>): Promise<Result> {
  const folder = await mkdtemp(join(tmpdir(), "lightcone-pictures-"));
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}
