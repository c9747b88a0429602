// @ts-check
/** Checks that a package credits the files that the licenses of npm packages do not account for. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { forbiddenGrammars } from "./grammars.mjs";

/** Code and text belong to us or to a package, and `notices.mjs` lists all packages. Our lessons and our icon are ours. */
const needsNoOwnCredit =
  /\.(?:[cm]?[jt]s|css|html|jsonc?|map|mdx?|meta|rsc|txt)$|\/(?:LICENSE|BUILD_ID|\.gitattributes|icon\.[^/]*svg(?:\.body)?)$|^\/(?:course|template)\//;

/** Fonts, WebAssembly and grammars often have another license than their package. Each kind of file names its notice. */
const credits = [
  { files: /\/codicon\.[^/]+$/, notice: "codicon, in monaco-editor" },
  { files: /\/KaTeX_[^/]+$/, notice: "fonts, in katex" },
  { files: /\/source-code-pro-[^/]+$/, notice: "@fontsource/source-code-pro" },
  { files: /\/source-sans-3-[^/]+$/, notice: "@fontsource-variable/source-sans-3" },
  { files: /\/source-serif-4-[^/]+$/, notice: "@fontsource-variable/source-serif-4" },
  { files: /\/og\/Geist-[^/]+$/, notice: "Geist, in next" },
  { files: /\/og\/resvg\.wasm$/, notice: "resvg, in next" },
  { files: /\/og\/index\.node\.js$/, notice: "yoga, in next" }, // the script embeds Yoga's WebAssembly
  { files: /\/@shikijs\/langs\//, notice: "grammars, in @shikijs/langs" },
];

/** A sentence for each file in the folder `dist` that has no credit in its `notices.txt`, or that we must not ship. @param {string} dist */
export function creditProblems(dist) {
  const notices = readFileSync(join(dist, "notices.txt"), "utf8");
  const missing = credits.filter(({ notice }) => !notices.includes(`-\n${notice} `));
  return readdirSync(dist, { recursive: true, withFileTypes: true }).flatMap((entry) => {
    const place = join(entry.parentPath, entry.name);
    const path = `/${relative(dist, place).replaceAll(sep, "/")}`;
    if (path.endsWith("/@shikijs/langs/dist"))
      return forbiddenGrammars(place).map(
        (name) => `The grammar ${name} has a copyleft license, or no known one.`,
      );
    if (!entry.isFile()) return [];
    const credit = credits.find(({ files }) => files.test(path));
    if (credit === undefined)
      return needsNoOwnCredit.test(path)
        ? []
        : [`dist${path} has no credit. Find its license, and add it to credits.mjs.`];
    return missing.includes(credit) ? [`dist${path} needs the notice "${credit.notice}".`] : [];
  });
}
