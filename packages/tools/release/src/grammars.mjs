// @ts-check
/**
 * Decides which of Shiki's grammars the package may contain. `@shikijs/langs` says that it is under the MIT license, but each grammar
 * has its own. `licenses/tm-grammars.txt` is the unchanged `NOTICE` of the package `tm-grammars`, from which Shiki takes them.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** The version of `tm-grammars` that the notice comes from. A test compares it with Shiki's. */
export const noticeVersion = "1.34.0";

/** A grammar is forbidden even if only a part of its project has such a license. */
const copyleft =
  /\b[AL]?GPL-|General Public License|(?:Mozilla|Eclipse|European Union) Public Licen[cs]e|ShareAlike/i;

/** The known licenses without copyleft. Each `text` begins with the files that it covers. */
export const allowedLicenses = () =>
  ["tm-grammars.txt", "more-grammars.txt"]
    .flatMap((file) =>
      readFileSync(new URL(`../licenses/${file}`, import.meta.url), "utf8")
        .split(/^=+\n(?=Files:)/m)
        .slice(1),
    )
    .filter((text) => !copyleft.test(text))
    .map((text) => ({ grammars: text.split("\n")[0]?.match(/[\w-]+(?=\.json)/g) ?? [], text: text.trim() }));

/** The names of the grammars in a folder of Shiki's modules that have a copyleft license or no known one. @param {string} folder */
export function forbiddenGrammars(folder) {
  const allowed = new Set(allowedLicenses().flatMap(({ grammars }) => grammars));
  return readdirSync(folder)
    .filter((file) => file.endsWith(".mjs") && hasRules(readFileSync(join(folder, file), "utf8")))
    .map((file) => file.slice(0, -".mjs".length))
    .filter((name) => !allowed.has(name));
}

/** The module of an alias or of an empty grammar has no rules. A compressed one may have some. @param {string} code */
const hasRules = (code) => /patterns\\?":\[(?!\])/.test(code) || code.includes("brotliDecompressSync");

/**
 * Replaces each forbidden grammar by one without rules, so its language is shown as plain code. The module stays, because the
 * grammars of other languages import it: that of C++ imports GLSL.
 * @param {string} folder
 */
export async function emptyForbiddenGrammars(folder) {
  for (const name of forbiddenGrammars(folder)) {
    const file = join(folder, `${name}.mjs`);
    const { scopeName, aliases } = (await import(pathToFileURL(file).href)).default.at(-1);
    writeFileSync(file, `export default ${JSON.stringify([{ name, scopeName, aliases, patterns: [] }])};\n`);
  }
}
