// @ts-check
/**
 * Builds a folder, unless it exists and was built from the same inputs. Nx gives its tasks a hash of their inputs. Nx's own cache
 * would delete the folder and copy it back each time. A script that you start yourself always builds its folder.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const memory = fileURLToPath(new URL("../../../node_modules/.cache/lightcone/made", import.meta.url));

/**
 * @param {string} folder
 * @param {() => void | Promise<void>} make
 * @param {string} [inputs] A hash of what the folder is made from.
 */
export async function unlessMade(folder, make, inputs = process.env["NX_TASK_HASH"]) {
  const note = join(memory, createHash("sha256").update(folder).digest("hex").slice(0, 16));
  if (inputs && existsSync(folder) && existsSync(note) && readFileSync(note, "utf8") === inputs) {
    console.log("Nothing has changed since the last build.");
    return;
  }
  rmSync(note, { force: true }); // an interrupted run must not look complete
  await make();
  if (!inputs) return;
  mkdirSync(dirname(note), { recursive: true });
  writeFileSync(note, inputs);
}
