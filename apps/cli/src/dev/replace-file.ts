import { randomUUID } from "node:crypto";
import {
  accessSync,
  chmodSync,
  constants,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";

/**
 * Replaces a file in one step, so that a full disk or a crash never leaves half of it. Returns false and changes nothing if the file
 * no longer has the expected bytes. Throws if it may not be written.
 */
export function replaceFile(path: string, expected: Uint8Array, bytes: Uint8Array): boolean {
  accessSync(path, constants.W_OK); // renaming would ignore a file's protection
  const draft = join(dirname(path), `.lightcone-${randomUUID()}`); // the watcher and the course ignore hidden files
  try {
    writeFileSync(draft, bytes, { flag: "wx" });
    chmodSync(draft, statSync(path).mode);
    if (!readFileSync(path).equals(expected)) return false;
    renameSync(draft, path);
    return true;
  } finally {
    rmSync(draft, { force: true });
  }
}
