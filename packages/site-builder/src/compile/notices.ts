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

/** These dependencies only build the site. All others are credited, so that nobody can forget a new one. */
const onlyBuild = [
  "@lightcone/site-builder",
  "@retorquere/bibtex-parser",
  "@shikijs/transformers",
  "esbuild",
  "mdx-bundler",
  "rehype-pretty-code",
  "shiki",
  "typescript", // Monaco has its own copy, and credits it
];

/**
 * The notices of all third-party packages and fonts that the site may contain, by name. The list includes the dependencies of these
 * packages, even if the bundler left them out.
 * @param site this package's folder
 */
export function noticesOf(site: string): Notice[] {
  const seen = new Set([site]);
  const found = new Map<string, Notice>();
  for (const folder of seen) {
    const { name, version, dependencies, peerDependencies } = readManifest(folder);
    const isOurs = name.startsWith("@lightcone/");
    if (!isOurs) found.set(`${name} ${version}`, noticeOf(folder));
    if (name === "next") continue; // its dependencies build and serve, and do not reach the browser
    for (const next of Object.keys({ ...dependencies, ...(isOurs && peerDependencies) }))
      if (!onlyBuild.includes(next) && !next.startsWith("@types/")) seen.add(findPackage(next, folder));
  }
  return [...found.values(), ...fontsInPackages(site)].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** These fonts have other licenses than the packages that contain them, whose license files do not say so. */
function fontsInPackages(site: string): Notice[] {
  const versionOf = (name: string) => readManifest(findPackage(name, site)).version;
  return [
    {
      name: "codicon, in monaco-editor",
      version: versionOf("monaco-editor"),
      license: "CC-BY-4.0",
      text: `The icons of the editor are the Codicons of Microsoft and its contributors, unchanged:
https://github.com/microsoft/vscode-codicons

They are licensed under the Creative Commons Attribution 4.0 International License:
https://creativecommons.org/licenses/by/4.0/`,
    },
    {
      name: "fonts, in katex",
      version: versionOf("katex"),
      license: "OFL-1.1",
      text: `Copyright (c) 2009-2010, Design Science, Inc. (<www.mathjax.org>)
Copyright (c) 2014-2018 Khan Academy (<www.khanacademy.org>),
with Reserved Font Names that begin with KaTeX_.

${openFontLicense(site)}`,
    },
  ];
}

/** The text of the SIL Open Font License, without a holder of the rights. */
export function openFontLicense(site: string): string {
  const { text } = noticeOf(findPackage("@fontsource/source-code-pro", site));
  return text.slice(text.indexOf("This Font Software is licensed"));
}

/** The text of the MIT license. It comes from our own license, which ends with a paragraph about our lessons. */
export const mitLicense = (holder: string): string =>
  ours()
    .replace(/^Copyright.*$/m, () => `Copyright (c) ${holder}`)
    .replace(/(?<=^SOFTWARE\.)[^]*/m, "");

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
  const files = readdirSync(folder).filter((file) =>
    /^(licen[cs]e|copying|notice|third[-_]?party)/i.test(file),
  );
  const other = sameRepository.get(name);
  const holder = typeof author === "string" ? author : author?.name;
  if (files.length > 0) {
    const text = files.map((file) => readFileSync(join(folder, file), "utf8").trim()).join("\n\n");
    const named = license ?? /^(?:The )?(MIT) License/.exec(text)?.[1];
    if (named !== undefined) return { name, version, license: named, text };
  }
  if (license === "MIT" && other !== undefined)
    return { name, version, license, text: noticeOf(findPackage(other, folder)).text };
  if (license === "MIT" && holder !== undefined) return { name, version, license, text: mitLicense(holder) };
  if (license === "ISC" && holder !== undefined)
    return { name, version, license, text: `Copyright (c) ${holder}\n\nhttps://spdx.org/licenses/ISC.html` };
  throw new Error(`${name} ${version} has no license file: find its license before you publish it.`);
}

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
