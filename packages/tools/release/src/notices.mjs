// @ts-check
/** Writes the licenses of everything in the package. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { site } from "@lightcone/site-builder/folders";
import { mitLicense, noticeOf, noticesOf, openFontLicense } from "@lightcone/site-builder/notices";
import { creditProblems } from "./credits.mjs";
import { allowedLicenses, noticeVersion } from "./grammars.mjs";
import { made, root } from "./places.mjs";
import { packagesIn } from "./server-packages.mjs";

/** @typedef {ReturnType<typeof noticeOf>} Notice */

const line = "-".repeat(78);
const compiledInNext = join(root, "node_modules/next/dist/compiled");

/**
 * Writes `notices.txt`: our licenses, then those of all third-party packages of which the package contains code.
 * @param {readonly string[]} sources The files that the compiled modules were made from, from the root of the workspace.
 * @throws {Error} if a package has no license, or if a file has no credit.
 */
export function writeAllNotices(sources) {
  const copied = [made.packages, join(made.site, "node_modules")].flatMap(packagesIn);
  writeFileSync(join(made.dist, "notices.txt"), noticesText(sources, copied));
  const problems = creditProblems(made.dist);
  if (problems.length > 0) throw new Error(problems.join("\n"));
}

/** @param {readonly string[]} sources @param {readonly string[]} copied The names of the packages that are not bundled. */
export function noticesText(sources, copied) {
  const bundled = sources.flatMap((path) => /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(path)?.[1] ?? []);
  const folders = [...bundled, ...copied.map((name) => `node_modules/${name}`)];
  const notices = [
    ...noticesOf(site),
    ...[...new Set(folders)].map((folder) => noticeOf(join(root, folder))),
    ...insideNext(),
    ...insideOg(),
    ofGrammars(),
  ];
  /** @type {Map<string, Notice>} */
  const named = new Map(notices.map((notice) => [`${notice.name} ${notice.version}`, notice]));
  const texts = [...named]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { license, text }]) => `${line}\n${name} (${license})\n${line}\n\n${text}`);
  return `${[ours(), ...texts].join("\n\n")}\n`;
}

const ours = () => `The code of Lightcone is under this license:

${readFileSync(join(root, "LICENSE"), "utf8").trim()}

The text and the figures of the lessons, in the folder "course", are under CC BY 4.0:
https://creativecommons.org/licenses/by/4.0/

The package also contains code of the packages below.`;

/** The packages that Next contains, each with its own license. @returns {Notice[]} */
function insideNext() {
  return packagesIn(compiledInNext).flatMap((inner) => {
    const license = join(compiledInNext, inner, "LICENSE");
    const manifest = join(compiledInNext, inner, "package.json");
    if (!existsSync(license)) return [];
    const known = existsSync(manifest) ? JSON.parse(readFileSync(manifest, "utf8")) : {};
    return [
      {
        name: `${inner}, in next`,
        version: known.version ?? "",
        license: known.license ?? "see below",
        text: readFileSync(license, "utf8").trim(),
      },
    ];
  });
}

/** The files of `@vercel/og` that its license does not cover. Next draws the pictures for link previews with them. @returns {Notice[]} */
function insideOg() {
  const mozilla = readFileSync(join(compiledInNext, "@vercel/og/LICENSE"), "utf8").trim();
  const parts = [
    {
      name: "satori",
      license: "MPL-2.0",
      text: `Source code: https://www.npmjs.com/package/satori\n\n${mozilla}`,
    },
    {
      name: "resvg",
      license: "MPL-2.0",
      text: `Source code: https://www.npmjs.com/package/@resvg/resvg-wasm\n\n${mozilla}`,
    },
    { name: "yoga", license: "MIT", text: mitLicense("Meta Open Source") },
    {
      name: "Geist",
      license: "OFL-1.1",
      text: `Copyright 2024 The Geist Project Authors (https://github.com/vercel/geist-font.git)\n\n${openFontLicense(site)}`,
    },
  ];
  return parts.map((part) => ({ ...part, name: `${part.name}, in next`, version: "" }));
}

/** @returns {Notice} */
const ofGrammars = () => ({
  name: "grammars, in @shikijs/langs",
  version: noticeVersion,
  license: "see below",
  text: allowedLicenses()
    .map(({ text }) => text)
    .join(`\n\n${"=".repeat(78)}\n`),
});
