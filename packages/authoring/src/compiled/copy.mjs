// @ts-check
import { createHash, randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { basename, join } from "node:path";
import { markAsUsed, removeUnused } from "./unused.mjs";

/** @typedef {import("./plan.mjs").Plan} Plan */

/**
 * Describes a copy that was made earlier.
 *
 * @typedef {object} Memory
 * @property {string} name The name of its folder.
 * @property {readonly string[]} files The files from which it was made.
 * @property {string} hash The hash of their contents.
 */

/**
 * The folder with the compiled copy for a plan. If there is none, or if it is out of date, a new one is made first. A finished copy
 * never changes, so a running command keeps its files while another one makes a newer copy.
 *
 * @param {Plan} plan
 * @param {string} cache The folder of all copies.
 * @returns {Promise<string | null>} Null if no copy can be made. The sources then run instead, and show the reason.
 */
export async function currentCopy(plan, cache) {
  const memory = join(cache, `${hashOf([Buffer.from(JSON.stringify(plan))])}.json`);
  const known = recall(memory);
  const isCurrent = known !== null && known.hash === hashOfFiles(known.files);
  if (isCurrent && fs.existsSync(join(cache, known.name))) {
    const folder = join(cache, known.name);
    for (const path of [folder, memory]) markAsUsed(path);
    return folder;
  }
  try {
    fs.mkdirSync(cache, { recursive: true });
    removeUnused(cache, 1); // days; no command runs that long
    return await makeCopy(plan, cache, memory);
  } catch {
    return null; // for example, because of a syntax error in a source, or a read-only folder
  }
}

/**
 * Two commands may do this at the same time. Each has its own folder, and later commands use the last one.
 *
 * @param {Plan} plan
 * @param {string} cache
 * @param {string} memory
 */
async function makeCopy(plan, cache, memory) {
  const folder = join(cache, randomUUID());
  try {
    const { compile } = await import("./compile.mjs");
    const contents = await compile(plan, folder, newestCopies(cache));
    for (const path of plan.rules) contents.set(path, fs.readFileSync(path));
    const files = [...contents.keys()].sort();
    const hash = hashOf(files.map((path) => /** @type {Buffer} */ (contents.get(path))));
    remember(memory, { name: basename(folder), files, hash });
    return folder;
  } catch (error) {
    fs.rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}

/**
 * The folder of the newest finished copy for each plan. Different plans have most of their sources in common.
 *
 * @param {string} cache
 */
function newestCopies(cache) {
  const memories = fs.readdirSync(cache).filter((name) => name.endsWith(".json"));
  return memories.flatMap((name) => recall(join(cache, name))?.name ?? []).map((name) => join(cache, name));
}

/**
 * @param {string} memory
 * @param {Memory} copy
 */
function remember(memory, copy) {
  const draft = `${memory}.${process.pid}`;
  try {
    fs.writeFileSync(draft, JSON.stringify(copy));
    fs.renameSync(draft, memory);
  } catch {
    // On Windows, another command may be reading the file. This command uses its copy, and the next one makes another.
  }
}

/**
 * @param {string} memory
 * @returns {Memory | null}
 */
function recall(memory) {
  try {
    return JSON.parse(fs.readFileSync(memory, "utf8"));
  } catch {
    return null; // it does not exist or is incomplete
  }
}

/**
 * @param {readonly string[]} files
 * @returns {string | null} Null if one is missing.
 */
function hashOfFiles(files) {
  try {
    return hashOf(files.map((path) => fs.readFileSync(path)));
  } catch {
    return null;
  }
}

/** @param {readonly Buffer[]} contents */
function hashOf(contents) {
  const hash = createHash("sha256");
  for (const content of contents) hash.update(`${content.length}:`).update(content);
  return hash.digest("hex").slice(0, 32);
}
