// @ts-check
/** Stores the results of slow computations on disk, so that later processes reuse them. */
import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { site } from "./folders.mjs";

/** The folder in which the workspace keeps what it can compute again. */
export const cache = join(site, "../../node_modules/.cache/lightcone");

/** @param {string} text */
const hashOf = (text) => createHash("sha256").update(text).digest("hex");

/**
 * Like `memory` in `src/memory.ts`: a result is computed again only if the text with its name has changed. Results are plain data.
 * @param {string} folder It holds one file for each name.
 * @param {string} version Identifies everything else that the results depend on, such as the code that computes them.
 * @returns {<Result>(name: string, text: string, compute: () => Result) => Result}
 */
export const storedResults = (folder, version) => (name, text, compute) => {
  const file = join(folder, hashOf(name));
  const key = hashOf(`${process.version}\0${version}\0${text}`);
  try {
    const last = deserialize(readFileSync(file));
    if (last.key === key) return last.result;
  } catch {
    // The file is missing or damaged.
  }
  const result = compute();
  const draft = `${file}.${randomUUID()}`;
  mkdirSync(folder, { recursive: true });
  writeFileSync(draft, serialize({ key, result }));
  renameSync(draft, file); // another process may be reading it
  return result;
};

/** A hash of all files in a folder, without installed packages. @param {string} folder */
export function hashOfFolder(folder) {
  const hash = createHash("sha256");
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((file) => file.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name).slice(folder.length));
  for (const path of paths.filter((each) => !each.includes("node_modules")).sort())
    hash.update(`${path}\0`).update(readFileSync(join(folder, path)));
  return hash.digest("base64url");
}
