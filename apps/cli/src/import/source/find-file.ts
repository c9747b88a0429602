/** Finds the file behind an address, in all the ways in which the tools allow it to be written. */
import { posix } from "node:path";
import { isIndexName, isMarkdown, isNote, splitFrontMatter, withoutExtension } from "./page.ts";
import type { Files } from "./files.ts";
import type { Project } from "./project.ts";
import { asText, asTexts } from "./yaml.ts";

type FindFile = (address: string, from: string) => string | null;

export function decodeAddress(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** Windows and macOS ignore case, and published addresses have hyphens for spaces and no extension. */
const keyOf = (path: string) =>
  withoutExtension(posix.join(path, "."))
    .replace(/\.html?$/, "")
    .normalize()
    .toLowerCase()
    .replaceAll(" ", "-");

/** Jekyll drops the underscore of a collection and the date of a post, and Docusaurus the numbers that order its pages. */
const published = (path: string) => path.replace(isNote(path) ? /(?<=^|\/)(?:_|(?:\d+[-_])+)/g : /^_/, "");

export function fileFinder(files: Files, { tool, home, content, settings, isExcluded }: Project): FindFile {
  const byPath = new Map<string, string>();
  const byEnding = new Map<string, string>();
  const add = (index: Map<string, string>, path: string, file: string) =>
    index.has(keyOf(path)) || index.set(keyOf(path), file);
  // A note comes before the HTML that was made from it, and a short path before a long one.
  const paths = [...files.paths].filter((file) => isNote(file) || !isExcluded(file));
  paths.sort((a, b) => +isMarkdown(b) - +isMarkdown(a) || +isNote(b) - +isNote(a) || a.length - b.length);
  for (const file of paths) {
    add(byPath, file, file);
    file.split("/").forEach((_, at, names) => add(byEnding, names.slice(at).join("/"), file));
  }
  for (const file of paths) add(byPath, published(file), file);
  for (const file of paths.filter((path) => isNote(path) && !isExcluded(path))) {
    const { data } = splitFrontMatter((isMarkdown(file) && files.text(file)) || "");
    const folder = posix.dirname(file);
    const isIndex = isIndexName(file) || posix.basename(keyOf(file)) === posix.basename(folder);
    if (isIndex) for (const path of [folder, posix.dirname(published(file))]) add(byPath, path, file);
    for (const path of ["permalink", "slug", "id"].flatMap((key) => asTexts(data[key])))
      add(byPath, posix.join(path.startsWith("/") ? content : folder, path), file);
    for (const alias of asTexts(data["aliases"])) add(byEnding, alias, file);
  }

  const allowed = new Set(paths);
  const base = `${asText(settings["baseurl"])}/`;
  function find(path: string, from: string) {
    const near = path.startsWith("/") ? [] : [posix.dirname(from), withoutExtension(from)];
    const places = [...near, content, home, `${home}/static`, "."].map((folder) =>
      posix.join(folder, path.replace(/^\/+/, "")),
    );
    const found = places.map((place) =>
      allowed.has(place) && !/\.html?$/.test(place) ? place : byPath.get(keyOf(place)),
    );
    // Only Obsidian and wiki links find a file anywhere. For other addresses, a namesake would be the wrong file.
    const isName = () => tool === "obsidian" || files.text(from)?.includes(`[[${path}`);
    const named = byEnding.get(keyOf(path.replace(/^\/+/, "")));
    return found.find(Boolean) ?? (named && isName() ? named : undefined);
  }
  return (address, from) => {
    const written = address
      .replace(/^(?:@site|pathname:\/\/)/, "")
      .replace(/\\([_()[\] ])/g, "$1")
      .replaceAll("\\", "/");
    const path = written.startsWith(base) ? written.slice(base.length - 1) : written;
    return (
      find(path, from) ?? find(decodeAddress(path.replace(/\?.*/, "").replaceAll("&amp;", "&")), from) ?? null
    );
  };
}
