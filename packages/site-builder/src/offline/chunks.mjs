// @ts-check
/** Finds the scripts, styles and fonts that a page can load, by following the names in the compiled files. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

const chunkName = /static\/chunks\/[\w.~-]+\.(?:js|css)/g;

/** One `import()` loads the chunks of one such list. */
const chunkList = /\[(?:"static\/chunks\/[^"]+",?)+\]/g;

/** Every browser with service workers prefers WOFF2. Only Monaco's icons have no such copy. */
const fontName = /(?<=url\(["']?\.\.\/)media\/(?:[^)"']+\.woff2|codicon[^)"']+)/g;

/**
 * Reads the compiled chunks. The result gives the paths, from the home page, of the files that a page may load: `editor` for
 * those that only Monaco needs, and `others` for the rest.
 * @param {string} out the export's folder
 */
export async function readChunks(out) {
  const names = (await readdir(join(out, "_next/static/chunks"))).filter((name) => /\.(js|css)$/.test(name));
  /** @type {Map<string, string>} */
  const texts = new Map();
  for (const name of names.sort())
    texts.set(`static/chunks/${name}`, await readFile(join(out, "_next/static/chunks", name), "utf8"));
  const monaco = [...texts].flatMap(([name, text]) => (text.includes("MonacoEnvironment") ? [name] : []));
  const withoutEditor = (/** @type {string} */ text) =>
    text.replace(chunkList, (list) => (monaco.some((name) => list.includes(name)) ? "" : list));

  /** @param {string} text */
  const namedIn = (text) => (text.match(chunkName) ?? []).filter((name) => texts.has(name));
  /** @param {(text: string) => string} part */
  const linksIn = (part) =>
    new Map(
      [...texts].map(([name, text]) => [
        name,
        name.endsWith(".css")
          ? (text.match(fontName) ?? []).map((font) => `static/${font}`)
          : namedIn(part(text)),
      ]),
    );
  const [allLinks, otherLinks] = [linksIn((text) => text), linksIn(withoutEditor)];

  return {
    names,
    /** @param {string} html */
    of(html) {
      const first = namedIn(html.replace(/<script\b[^>]*\snoModule[^>]*>/gi, ""));
      const others = reachable(first, otherLinks);
      const editor = reachable(first, allLinks).filter((path) => !others.includes(path));
      return { others, editor };
    },
  };
}

/** @param {string[]} first @param {Map<string, string[]>} links */
function reachable(first, links) {
  const found = new Set(first);
  for (const name of found) links.get(name)?.forEach((next) => found.add(next));
  return [...found].map((name) => `_next/${name}`).sort();
}
