// @ts-check
/**
 * Gives the generated files of an export names that contain a hash of their content. A host ignores a hash in the query, so
 * after a new version is published, it would send new modules or a new sandbox to a page that is still open.
 */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * @typedef {{ code: string | null, sources: string, needs: string[], imports?: string[] }} Door
 * @typedef {{ exports: string, doors: Record<string, Door> }} DoorIndex Its addresses are relative to the folder `generated`.
 * @typedef {{ sandbox: string, index: string } & DoorIndex} Generated
 */

/** `src/generated.ts` computes the same hash for the addresses in pages. @param {string | Buffer} content */
export const hashOf = (content) => createHash("sha256").update(content).digest("hex").slice(0, 12);

/** @param {string} path @param {string} hash */
const withHash = (path, hash) => path.replace(/\.\w+$/, `.${hash}$&`);

/** Copies or renames a file and its compressed copies. @param {typeof rename} act @param {string} from @param {string} to */
export async function withCopies(act, from, to) {
  for (const ending of ["", ".br", ".gz"])
    if (existsSync(from + ending)) await act(from + ending, to + ending);
}

/**
 * Renames the modules for cells. The sandbox document and `doors.json` also keep their plain names.
 * @param {string} folder The folder `generated` of an export.
 * @returns {Promise<Generated>} the new addresses
 */
export async function versionFiles(folder) {
  const at = (/** @type {string} */ path) => join(folder, path);
  /** @param {string} address */
  const move = async (address) => {
    const [path = "", hash] = address.split("?");
    if (hash === undefined) return path; // the modules of a course already have a hash in their names
    await withCopies(rename, at(path), at(withHash(path, hash)));
    return withHash(path, hash);
  };
  const text = await readFile(at("doors.json"), "utf8");
  /** @type {DoorIndex} */
  const doors = JSON.parse(text);
  doors.exports = await move(doors.exports);
  for (const door of Object.values(doors.doors)) {
    door.code &&= await move(door.code);
    door.sources = await move(door.sources);
  }
  const index = withHash("doors.json", hashOf(text));
  for (const name of ["doors.json", index]) await writeFile(at(name), JSON.stringify(doors));
  for (const ending of [".br", ".gz"]) await rm(at(`doors.json${ending}`), { force: true });

  const plain = "sandbox/index.html";
  const sandbox = withHash(plain, hashOf(await readFile(at(plain))));
  await withCopies(copyFile, at(plain), at(sandbox));
  return { ...doors, index, sandbox };
}
