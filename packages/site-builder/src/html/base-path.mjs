// @ts-check
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * Adapts a page or script to a site that is served under a folder of its host. Our own addresses already contain the folder; Next
 * writes the others when it compiles the site.
 * @param {string} text
 * @param {string} basePath
 */
export const underBasePath = (text, basePath) =>
  text.replaceAll('"/_next/', `"${basePath}/_next/`).replaceAll('"/icon.svg?', `"${basePath}/icon.svg?`);

/**
 * Moves the scripts of an export under a folder of its host. A script that changes loses its compressed copies.
 * @param {string} chunks
 * @param {string} basePath
 */
export async function moveScripts(chunks, basePath) {
  for (const name of await readdir(chunks)) {
    if (!name.endsWith(".js")) continue;
    const script = await readFile(join(chunks, name), "utf8");
    const moved = underBasePath(script, basePath);
    if (moved === script) continue;
    await writeFile(join(chunks, name), moved);
    for (const ending of [".br", ".gz"]) await rm(join(chunks, name + ending), { force: true });
  }
}
