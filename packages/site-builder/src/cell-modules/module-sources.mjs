// @ts-check
/**
 * The TypeScript sources of an entry point, for the editor's virtual disk. The editor gets sources and not declarations, because it
 * shows their comments and opens them as definitions. Monaco does not read `exports` in a package.json, so each entry point gets a
 * file of its own.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, posix, relative, resolve, sep } from "node:path";
import { ts } from "./compiler.mjs";

const { resolve: locate } = createRequire(import.meta.url);

/**
 * @typedef {object} DoorSources
 * @property {Record<string, string>} files Texts by path under the root of the virtual disk.
 * @property {string[]} needs The entry points that these files import.
 */

/**
 * The sources of entry points, and of the entry points that they import, by name. An entry point does not repeat the files of its
 * package's main entry point.
 * @param {readonly string[]} doors
 * @returns {Promise<Map<string, DoorSources>>}
 */
export async function sourcesOf(doors) {
  /** @type {Map<string, DoorSources>} */
  const found = new Map();
  const waiting = [...doors];
  for (const door of waiting) {
    if (found.has(door)) continue;
    const main = door.split("/").slice(0, 2).join("/");
    const outer = door !== main && doors.includes(main) ? main : null;
    const { files, needs } = await filesOf(door);
    if (outer !== null) {
      needs.add(outer);
      for (const path of Object.keys(found.get(outer)?.files ?? {})) delete files[path];
    }
    found.set(door, { files, needs: [...needs].sort() });
    waiting.push(...needs);
  }
  return found;
}

/** The files of an entry point that belong to no other one, and the entry points that they import. @param {string} door */
async function filesOf(door) {
  const entry = await pathOnDisk(located(door));
  const folder = `node_modules/${door}`;
  const target = posix.relative(folder, entry.path);
  /** @type {Record<string, string>} */
  const files = {
    [`${folder}/index.ts`]: `export * from "${target.startsWith(".") ? target : `./${target}`}";\n`,
  };
  /** @type {Set<string>} */
  const needs = new Set();
  await addSource(entry.file, files, needs);
  return { files, needs };
}

/** @param {string} door */
function located(door) {
  try {
    return locate(door);
  } catch {
    throw new Error(
      `There is no "${door}", which an entry point or its sources import: the editor would not find its types.`,
    );
  }
}

/**
 * Adds a source file and all files that it imports, directly or indirectly.
 * @param {string} file
 * @param {Record<string, string>} files
 * @param {Set<string>} needs
 */
async function addSource(file, files, needs) {
  const { path } = await pathOnDisk(file);
  if (path in files) return;
  const source = await readFile(file, "utf8");
  files[path] = source;
  for (const { fileName: specifier } of ts.preProcessFile(source).importedFiles) {
    if (specifier.startsWith(".")) {
      const next = resolve(dirname(file), specifier);
      if (!existsSync(next)) throw new Error(`${path} imports "${specifier}", which does not exist.`);
      await addSource(next, files, needs);
    } else if (specifier.startsWith("@lightcone/")) needs.add(specifier);
    else throw new Error(`${path} imports "${specifier}": modules for cells cannot use third-party code.`);
  }
}

/**
 * The path of a package's file on the editor's virtual disk.
 * @param {string} file
 */
async function pathOnDisk(file) {
  const { name, folder } = await packageAround(dirname(file));
  return { file, path: `node_modules/${name}/${relative(folder, file).split(sep).join("/")}` };
}

/** The package that contains each folder. Remembered, because every import asks for it. @type {Map<string, Promise<Package>>} */
const packages = new Map();

/** @typedef {{ name: string, folder: string }} Package */

/** @param {string} folder @returns {Promise<Package>} */
function packageAround(folder) {
  const found = packages.get(folder) ?? readPackageAround(folder);
  packages.set(folder, found);
  return found;
}

/** @param {string} folder @returns {Promise<Package>} */
async function readPackageAround(folder) {
  const manifest = join(folder, "package.json");
  if (existsSync(manifest)) return { name: JSON.parse(await readFile(manifest, "utf8")).name, folder };
  if (folder === dirname(folder)) throw new Error("A source file belongs to no package.");
  return packageAround(dirname(folder));
}
