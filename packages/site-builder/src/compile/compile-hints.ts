import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** Longer scripts are libraries of which a page calls only a small part (characters). */
const longestScript = 250_000;

/**
 * Adds V8's explicit compile hint, a comment, to the scripts in a folder. Chromium then compiles them while they load, outside
 * of the main thread.
 */
export async function addCompileHints(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(".js")) continue;
    const file = join(folder, name);
    const script = await readFile(file, "utf8");
    if (script.length <= longestScript) await writeFile(file, `//# allFunctionsCalledOnLoad\n${script}`);
  }
}
