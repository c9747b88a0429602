// Lists the test files, each with a key that changes whenever one of the test's inputs changes.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { layerOf, layers } from "../layers.mjs";
import { importReader } from "./imports.mjs";
import { listFiles } from "./list-files.mjs";

/** @typedef {{ readonly file: string, readonly key: string }} TestFile The file's path from the root, and its key. */
/** @typedef {(path: string) => import("./imports.mjs").Imports} ImportsOf */

const isTest = (/** @type {string} */ path) =>
  /\.test\.tsx?$/.test(path) && !path.split("/").includes("fixtures");
const isLesson = (/** @type {string} */ path) => path.startsWith("content/lessons/");
/** Lessons and protocols change most often. The few tests that read more of them than they import name those files. */
const isCourse = (/** @type {string} */ path) =>
  isLesson(path) || /^packages\/protocols\/(src|evidence)\/[^/]+\//.test(path);
const isCode = (/** @type {string} */ path) => /\.(ts|tsx|mjs)$/.test(path);

const onlyCode = "#code";
/** A code block, with the short line that may connect it to the next one, such as "It prints:". */
const codeBlock = /^```[^]*?^```(?:\s+.{0,20}\s+(?=^```))?/gm;

/** Files that affect every test. */
const forAll = [
  "package-lock.json",
  "tsconfig.base.json",
  "packages/config/vitest.mjs",
  "packages/config/bin/bundle-tests.mjs",
  "packages/config/bin/constant-exports.mjs",
  "packages/config/src/properties.setup.ts",
];

/** Built-in modules that neither read files nor start programs. */
const harmless = /^node:(url|path|util|crypto|os|assert|events|timers|zlib)\b/;
/** Packages that may read files. */
const reading = /^(esbuild|eslint|next|playwright-core|@playwright\/test|tinypool|tsx|vitest\/node)(\/|$)/;
const mayRead = (/** @type {string} */ name) =>
  name.startsWith("node:") ? !harmless.test(name) : reading.test(name);

/**
 * The inputs of a test are the files that it imports and the files in its folder that are not code. If one of the imported
 * modules can read other files, through Node or a tool, all files of the test's project and of the projects that it may import
 * are inputs too, except lessons, protocols and READMEs. A module can name its inputs instead, in a comment `@reads PLACE ...`. A
 * place is a file or folder from the root, `.` for the test's folder, `START*END` for the paths that begin and end so, or `*`
 * for the whole workspace. `PLACE#code` means only the code blocks of these Markdown files.
 *
 * @param {string} root
 * @returns {TestFile[]}
 */
export function readTests(root) {
  const files = listFiles(root);
  const tests = files.filter(isTest);
  const importsOf = importReader(
    root,
    Object.values(layers).map(({ folder }) => folder),
  );
  const hashOf = hashes(root);
  const shared = [process.version, process.env["LIGHTCONE_DEEP"] ?? "", ...forAll.map(hashOf)];
  return tests.map((file) => {
    const read = inputsOf(file, files, importsOf);
    const inputs = [...shared, ...[...read].map(hashOf)];
    return { file, key: createHash("sha256").update(inputs.join("\n")).digest("base64url").slice(0, 22) };
  });
}

/**
 * All files that a test depends on.
 *
 * @param {string} test
 * @param {readonly string[]} files All files of the workspace.
 * @param {ImportsOf} importsOf
 * @returns {Set<string>}
 */
export function inputsOf(test, files, importsOf) {
  const folder = posix.dirname(test);
  const read = new Set([test]);
  const projects = projectsOf(test);
  /** The places that modules name with `@reads`, and the projects that the other modules might read. */
  const [named, guessed] = [new Set(), new Set()];
  for (const path of read) {
    const { inside, outside, reads } = importsOf(path);
    for (const to of inside) read.add(to);
    for (const place of reads ?? []) named.add(place);
    if (reads === null && outside.some(mayRead)) for (const project of projects) guessed.add(project);
  }
  /** Tests read READMEs outside of their folder only if they name them. */
  const isReadme = (/** @type {string} */ path) =>
    path.endsWith("/README.md") && !path.includes("/fixtures/");
  for (const name of named) {
    const part = String(name).endsWith(onlyCode) ? onlyCode : "";
    const place = String(name).replace(onlyCode, "");
    for (const path of filesIn(files, place, folder))
      if (path === place || place.includes("*") || !isReadme(path)) read.add(path + part);
  }
  for (const place of guessed)
    for (const path of filesIn(files, String(place), folder))
      if (!isCourse(path) && !isReadme(path)) read.add(path);
  for (const path of filesIn(files, folder, folder))
    if (!isLesson(path) && (guessed.size > 0 || !isCode(path))) read.add(path);
  return read;
}

/** The files in each place. They are stored because many tests name the same places. @type {WeakMap<readonly string[], Map<string, string[]>>} */
const found = new WeakMap();

/** @param {readonly string[]} files @param {string} place @param {string} folder The folder that `.` stands for. @returns {string[]} */
function filesIn(files, place, folder) {
  const whole = place === "." ? folder : place;
  const known = found.get(files) ?? new Map();
  found.set(files, known);
  // The files of a folder are among those of the folder above it, which are far fewer than all.
  const above = whole.includes("*") ? "." : posix.dirname(whole);
  const matching =
    known.get(whole) ??
    (above === "." || above === whole ? files : filesIn(files, above, folder)).filter(isIn(whole));
  known.set(whole, matching);
  return matching;
}

/** @param {string} place @returns {(path: string) => boolean} */
function isIn(place) {
  const [start = "", end] = place.split("*");
  const folder = `${place}/`;
  return end === undefined
    ? (path) => path.startsWith(folder) || path === place
    : (path) => path.startsWith(start) && path.endsWith(end);
}

/** The folders of a file's project and of all projects that it may import, directly or not. @param {string} path */
function projectsOf(path) {
  const names = new Set([layerOf(path)?.name ?? ""]);
  for (const name of names) {
    const { imports = [], development = [] } = layers[name] ?? {};
    for (const next of [...imports, ...development]) names.add(next);
  }
  return [...names].map((name) => layers[name]?.folder ?? "*");
}

/** The path of each file with the hash of its content, which is read once. @param {string} root */
function hashes(root) {
  /** @type {Map<string, string>} */
  const known = new Map();
  return (/** @type {string} */ path) => {
    let hash = known.get(path);
    if (hash === undefined) known.set(path, (hash = `${path} ${hashFile(`${root}/${path}`)}`));
    return hash;
  };
}

/** @param {string} path */
export function hashFile(path) {
  try {
    const content = path.endsWith(onlyCode)
      ? String(readFileSync(path.slice(0, -onlyCode.length), "utf8").match(codeBlock))
      : readFileSync(path);
    return createHash("sha1").update(content).digest("base64url");
  } catch {
    return "missing"; // tracked, but deleted in the work tree; or a folder that is a repository of its own
  }
}
