import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nextHasChanged } from "../next-has-changed.ts";

/**
 * Adapts a page or script to a site that is served under a folder of its host. Our own addresses already contain the folder; Next
 * writes the others when it compiles the site.
 */
export const underBasePath = (text: string, basePath: string) =>
  text
    .replaceAll('"/_next/', () => `"${basePath}/_next/`)
    .replaceAll('"/icon.svg?', () => `"${basePath}/icon.svg?`);

/** Moves the scripts of an export under a folder of its host. */
export async function moveScripts(chunks: string, basePath: string) {
  let hasLoader = false;
  for (const name of await readdir(chunks)) {
    if (!name.endsWith(".js")) continue;
    const script = await readFile(join(chunks, name), "utf8");
    hasLoader ||= script.includes('"/_next/"');
    const moved = underBasePath(script, basePath);
    if (moved === script) continue;
    await writeFile(join(chunks, name), moved);
  }
  if (!hasLoader) throw nextHasChanged('No script loads others from "/_next/"', "base-path.ts");
}
