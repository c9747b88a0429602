/** Finds the scripts, styles and fonts that a page can load, by following the names in the compiled files. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { nextHasChanged } from "../next-has-changed.ts";

const chunkName = /static\/chunks\/[\w.~-]+\.(?:js|css)/g;

/** The site bundles Monaco and its workers by itself, so they are files and not chunks. */
const monacoFileName = /static\/media\/(?:monaco-library|\w+-worker)\.[\w.~-]+\.js/g;

const mermaidName = /static\/media\/mermaid[\w.~-]+\.js/g;

/** One `import()` loads the chunks of one such list. */
const chunkList = /\[(?:"static\/chunks\/[^"]+",?)+\]/g;

/** Every browser with service workers prefers WOFF2. Only Monaco's icons have no such copy. */
const fontName = /(?<=url\(["']?\.\.\/)media\/(?:[^)"']+\.woff2|codicon[^)"']+)/g;

/**
 * Reads the compiled chunks. The result gives the paths, from the home page, of the files that a page may load: `editor` for
 * those that only Monaco needs, and `others` for the rest. `typesetter` names those that have KaTeX and are loaded on demand.
 */
export async function readChunks(out: string) {
  const names = (await readdir(join(out, "_next/static/chunks"))).filter((name) => /\.(js|css)$/.test(name));
  const texts = new Map<string, string>();
  for (const name of names.sort())
    texts.set(`static/chunks/${name}`, await readFile(join(out, "_next/static/chunks", name), "utf8"));
  const monaco = [...texts].flatMap(([name, text]) => (text.includes("MonacoEnvironment") ? [name] : []));
  const katex = [...texts].flatMap(([name, text]) => (text.includes("KaTeX parse error") ? [name] : []));
  const withoutEditor = (text: string) => withoutListsOf(monaco, text);
  // Only `lightcone dev` loads the tools with which authors save. Their class is in no other script.
  const saving = names.filter(
    (name) => name.endsWith(".js") && texts.get(`static/chunks/${name}`)!.includes("lc-saving"),
  );
  for (const [name, text] of texts) texts.set(name, withoutListsOf(saving, text));

  const namedIn = (text: string) => (text.match(chunkName) ?? []).filter((name) => texts.has(name));
  const linksIn = (part: (text: string) => string) =>
    new Map(
      [...texts].map(([name, text]) => [
        name,
        name.endsWith(".css")
          ? (text.match(fontName) ?? []).map((font) => `static/${font}`)
          : [...namedIn(part(text)), ...(text.match(monacoFileName) ?? [])],
      ]),
    );
  const allLinks = linksIn((text) => text);
  const otherLinks = linksIn(withoutEditor);

  // The editor is the sample: some chunk must load it through a list, and some chunk must name its files.
  if ([...texts.values()].every((text) => withoutEditor(text) === text))
    throw nextHasChanged("No list of chunks loads Monaco", "chunks.ts");
  if (![...allLinks.values()].flat().some((path) => path.match(monacoFileName)))
    throw nextHasChanged("No chunk names a file of Monaco", "chunks.ts");

  return {
    names,
    of(html: string) {
      const first = namedIn(html.replace(/<script\b[^>]*\snoModule[^>]*>/gi, ""));
      if (first.length === 0) throw nextHasChanged("This page names no chunks", "chunks.ts");
      const others = reachable([...first, ...(html.match(mermaidName) ?? [])], otherLinks);
      const editor = reachable(first, allLinks).filter((path) => !others.includes(path));
      const typesetter = katex.filter((name) => !first.includes(name)).map((name) => `_next/${name}`);
      return { others, editor, typesetter };
    },
  };
}

const withoutListsOf = (chunks: readonly string[], text: string) =>
  text.replace(chunkList, (list) => (chunks.some((name) => list.includes(name)) ? "" : list));

function reachable(first: string[], links: Map<string, string[]>) {
  const found = new Set(first);
  for (const name of found) links.get(name)?.forEach((next) => found.add(next));
  return [...found].map((name) => `_next/${name}`).sort();
}
