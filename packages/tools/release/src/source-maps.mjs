// @ts-check
/** Shortens the source maps of the package's modules to what a debugger or a stack trace can use. */
import { existsSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { decode, encode } from "@jridgewell/sourcemap-codec";
import { made, root } from "./places.mjs";

/**
 * A source map keeps the text of a source only if a user may debug it and the package has no file for it. It keeps positions only in
 * the sources that a user can open. A map that then leads to no source at all is removed.
 * @param {string} file
 */
export async function shortenMap(file) {
  /** @type {{ sources: string[], sourcesContent: (string | null)[], mappings: string }} */
  const map = JSON.parse(await readFile(file, "utf8"));
  /** @type {Set<number>} */
  const readable = new Set();
  for (const [i, source] of map.sources.entries()) {
    const copy = join(made.sources, relative(root, resolve(dirname(file), source)));
    const isShipped = !isThirdParty(source) && existsSync(copy);
    if (isShipped) map.sources[i] = relative(dirname(file), copy).replaceAll(sep, "/");
    if (isShipped || isThirdParty(source) || isOfCommand(source)) map.sourcesContent[i] = null;
    if (isShipped || map.sourcesContent[i] !== null) readable.add(i);
  }
  if (readable.size > 0)
    return writeFile(file, JSON.stringify({ ...map, mappings: mappingsTo(readable, map.mappings) }));
  const module = file.replace(/\.map$/, "");
  await writeFile(module, (await readFile(module, "utf8")).replace(/\/\/# sourceMappingURL=.*\n$/, ""));
  await rm(file);
}

const isThirdParty = (/** @type {string} */ source) => source.includes("node_modules/");

/** A program that simulates or checks something does not run this code. */
const isOfCommand = (/** @type {string} */ source) =>
  /\/(?:apps\/cli|packages\/(?:authoring|mdx|site-builder))\//.test(source);

/**
 * Keeps the positions in some sources. Other code begins with a segment without a source, or else Node would count it as part of
 * the source before it.
 * @param {ReadonlySet<number>} kept The indexes of these sources.
 * @param {string} mappings
 */
export function mappingsTo(kept, mappings) {
  let isInKept = false;
  const lines = decode(mappings).map((line) => {
    /** @type {typeof line} */
    const segments = [];
    for (const segment of line) {
      const [column, source] = segment;
      const isKept = source !== undefined && kept.has(source);
      if (isKept) segments.push(segment);
      else if (isInKept) segments.push([column]);
      isInKept = isKept;
    }
    return segments;
  });
  return encode(lines);
}
