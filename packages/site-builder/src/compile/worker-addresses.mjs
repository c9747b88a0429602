// @ts-check
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * Gives each of Monaco's workers an address of its own. The bundler starts all workers from one script, and names their code in the
 * address's fragment. If a service worker answers, WebKit gives the second worker the fragment of the first, so the editor checks no
 * types. The script also accepts the same parameters in the query.
 * @param {string} folder the bundles
 */
export async function separateWorkerAddresses(folder) {
  const inFragment = '.hash="#params="';
  let isFound = false;
  for (const name of await readdir(folder)) {
    const script = name.endsWith(".js") ? await readFile(join(folder, name), "utf8") : "";
    if (!script.includes(inFragment)) continue;
    isFound = true;
    await writeFile(join(folder, name), script.replaceAll(inFragment, '.search="?params="'));
  }
  if (!isFound)
    throw new Error(
      `No bundle contains ${inFragment}: compare how Next starts workers now, and update worker-addresses.mjs.`,
    );
}
