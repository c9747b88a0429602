/** Collects the licenses of all software in the site, from the packages that are installed when the site is compiled. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";

export type Notice = {
  readonly name: string;
  readonly version: string;
  /** An SPDX expression. */
  readonly license: string;
  /** The full text of the package's license files. */
  readonly text: string;
};

export type Manifest = {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  /** The form that old packages use. */
  readonly licenses?: { type: string }[];
  readonly author?: string | { name: string };
  readonly dependencies?: Record<string, string>;
  readonly peerDependencies?: Record<string, string>;
};

/** Our packages that run in the reader's browser. The site contains their dependencies. */
const inBrowser = [
  "components",
  "notebook-files",
  "sandbox",
  "runtime",
  "notebook",
  "diagrams",
  "protocols",
  "simulation",
];
/** Dependencies of this package that reach the browser. Of `next` only the client does. */
const own = ["mermaid", "next", "react", "react-dom"];
const fonts = /^@fontsource/;

/**
 * The notices of all third-party packages that the site may contain, by name. The list includes the dependencies of these packages,
 * even if the bundler left them out.
 * @param site this package's folder
 */
export function noticesOf(site: string): Notice[] {
  const found = new Map<string, Notice>();
  const visit = (name: string, from: string) => {
    if (/^@(?:lightcone|types)\//.test(name) || found.has(name)) return;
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
 * @throws if the package has none.
 */
export function noticeOf(folder: string): Notice {
  const { name, version, licenses, license = licenses?.[0]?.type, author } = readManifest(folder);
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice|third-?party)/i.test(file));
  const other = sameRepository.get(name);
  const holder = typeof author === "string" ? author : author?.name;
  if (files.length > 0) {
    const text = files.map((file) => readFileSync(join(folder, file), "utf8").trim()).join("\n\n");
    const named = license ?? /^(?:The )?(MIT) License/.exec(text)?.[1];
    if (named !== undefined) return { name, version, license: named, text };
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

function findPackage(name: string, from: string) {
  for (let folder = from; ; folder = dirname(folder)) {
    const candidate = join(folder, "node_modules", name);
    if (existsSync(join(candidate, "package.json"))) return candidate;
    if (folder === dirname(folder)) throw new Error(`${name} is not installed: run \`npm install\`.`);
  }
}

const readManifest = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

/**
 * Writes the data for the licenses page and `licenses.txt`, which the server reads.
 * @param site this package's folder
 */
export async function writeNotices(site: string, file: string) {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify({ ours: ours(), packages: noticesOf(site) }));
}
