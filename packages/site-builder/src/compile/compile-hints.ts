import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nextHasChanged } from "../next-has-changed.ts";

/** These files of Next name the scripts with which a lesson starts. */
const manifests = ["build-manifest.json", "server/app/lessons/[slug]/page_client-reference-manifest.js"];

/**
 * Adds V8's explicit compile hint, a comment, to the first scripts of a lesson. Chromium then compiles them while they load, outside
 * of the main thread. `folder` is `.next` of the compiled site.
 */
export async function addCompileHints(folder: string): Promise<void> {
  const chunks = join(folder, "static/chunks");
  const all = (await readdir(chunks)).filter((name) => name.endsWith(".js"));
  const scripts = new Set<string>();
  for (const manifest of manifests) {
    const text = await readFile(join(folder, manifest), "utf8").catch(() => "");
    const named = all.filter((name) => text.includes(name));
    if (named.length === 0)
      throw nextHasChanged(`${manifest} is missing or names no scripts`, "compile-hints.ts");
    for (const name of named) scripts.add(join(chunks, name));
  }
  for (const file of scripts)
    await writeFile(file, `//# allFunctionsCalledOnLoad\n${await readFile(file, "utf8")}`);
}
