import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

const compiledName = /\b(?:chunks|media)\/[\w.~[\]-]*\w/g;

/** KaTeX offers each font in three formats. Every browser that can show the site takes the first one, WOFF2. */
const olderFont = /,\s*url\([^)]*\/KaTeX_[^)]*\)\s*format\("(?:woff|truetype)"\)/g;

/** Removes the compiled scripts, styles and fonts that no page of an export names, directly or through another of them. */
export async function pruneCompiled(out: string): Promise<void> {
  const at = (name: string) => join(out, "_next/static", name);
  const unused = new Set<string>();
  for (const folder of ["chunks", "media"])
    for (const name of await readdir(at(folder))) unused.add(`${folder}/${name}`);
  const pages = (await readdir(out, { recursive: true })).filter((file) =>
    /(?:^404|\bindex)\.html$/.test(file),
  );
  const waiting = pages.map((page) => join(out, page));
  for (const file of waiting) {
    let text = await readFile(file, "latin1"); // the names are ASCII
    if (file.endsWith(".css")) await writeFile(file, (text = text.replace(olderFont, "")), "latin1");
    for (const name of text.match(compiledName) ?? [])
      if (unused.delete(name) && /\.(?:css|m?js)$/.test(name)) waiting.push(at(name));
  }
  for (const name of unused) await rm(at(name));
}
