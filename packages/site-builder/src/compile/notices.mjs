// @ts-check
/** Collects the licenses of all software in the site, from the packages that are installed when the site is compiled. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";

/**
 * @typedef {object} Notice
 * @property {string} name
 * @property {string} version
 * @property {string} license An SPDX expression.
 * @property {string} text The full text of the package's license files.
 */

/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {string} [license]
 * @property {{ type: string }[]} [licenses] The form that old packages use.
 * @property {string | { name: string }} [author]
 * @property {Record<string, string>} [dependencies]
 * @property {Record<string, string>} [peerDependencies]
 */

/** Our packages that run in the reader's browser. The site contains their dependencies. */
const inBrowser = ["components", "sandbox", "runtime", "notebook", "diagrams", "protocols", "simulation"];
/** Dependencies of this package that reach the browser. Of `next` only the client does. */
const own = ["next", "react", "react-dom"];
const fonts = /^@fontsource/;

/**
 * The notices of all third-party packages that the site may contain, by name. The list includes the dependencies of these packages,
 * even if the bundler left them out.
 * @param {string} site this package's folder
 * @returns {Notice[]}
 */
export function noticesOf(site) {
  /** @type {Map<string, Notice>} */
  const found = new Map();
  /** @param {string} name @param {string} from */
  const visit = (name, from) => {
    if (name.startsWith("@lightcone/") || found.has(name)) return;
    const folder = findPackage(name, from);
    const manifest = readManifest(folder);
    found.set(name, noticeOf(folder));
    if (name === "next") return; // its dependencies build and serve, and do not reach the browser
    for (const dependency of Object.keys(manifest.dependencies ?? {})) visit(dependency, folder);
  };

  const mine = readManifest(site);
  for (const name of Object.keys(mine.dependencies ?? {}))
    if (own.includes(name) || fonts.test(name)) visit(name, site);
  for (const layer of inBrowser) {
    const folder = findPackage(`@lightcone/${layer}`, site);
    const { dependencies, peerDependencies } = readManifest(folder);
    for (const name of Object.keys({ ...dependencies, ...peerDependencies })) visit(name, folder);
  }
  return [...found.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Packages that name no holder of their rights, and another package from the same repository that does. */
const sameRepository = new Map([
  ["@next/env", "next"],
  ["client-only", "react"],
]);

/**
 * The license of an installed package. Some packages only name theirs: they get the text of MIT, or the address of ISC.
 * @param {string} folder
 * @returns {Notice}
 * @throws {Error} if the package has none.
 */
export function noticeOf(folder) {
  const { name, version, licenses, license = licenses?.[0]?.type, author } = readManifest(folder);
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice|third-?party)/i.test(file));
  const other = sameRepository.get(name);
  const holder = typeof author === "string" ? author : author?.name;
  if (license !== undefined && files.length > 0) {
    const text = files.map((file) => readFileSync(join(folder, file), "utf8").trim()).join("\n\n");
    return { name, version, license, text };
  }
  if (license === "MIT" && other !== undefined)
    return { name, version, license, text: noticeOf(findPackage(other, folder)).text };
  if (license === "MIT" && holder !== undefined)
    return { name, version, license, text: ours().replace(/^Copyright.*$/m, `Copyright (c) ${holder}`) };
  if (license === "ISC" && holder !== undefined)
    return { name, version, license, text: `Copyright (c) ${holder}\n\nhttps://spdx.org/licenses/ISC.html` };
  throw new Error(`${name} ${version} has no license file: find its license before you publish it.`);
}

/** The text of our license, which is the MIT license. */
const ours = () => readFileSync(new URL("../../../../LICENSE", import.meta.url), "utf8").trim();

/** @param {string} name @param {string} from */
function findPackage(name, from) {
  for (let folder = from; ; folder = dirname(folder)) {
    const candidate = join(folder, "node_modules", name);
    if (existsSync(join(candidate, "package.json"))) return candidate;
    if (folder === dirname(folder)) throw new Error(`${name} is not installed: run \`npm install\`.`);
  }
}

/** @param {string} folder @returns {Manifest} */
const readManifest = (folder) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/**
 * Writes the data for the licenses page and `licenses.txt`, which the server reads.
 * @param {string} site this package's folder
 * @param {string} file
 */
export async function writeNotices(site, file) {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify({ ours: ours(), packages: noticesOf(site) }));
}
