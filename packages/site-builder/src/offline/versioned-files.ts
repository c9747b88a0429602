/**
 * Gives the generated files of an export names that contain a hash of their content. A host ignores a hash in the query, so
 * after a new version is published, it would send new modules or a new sandbox to a page that is still open.
 */
import { readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hashOf, type ModuleIndex } from "../cell-modules/module-index.ts";

export type Generated = { readonly sandbox: string; readonly index: string } & ModuleIndex;

const withHash = (path: string, hash: string) => path.replace(/\.\w+$/, `.${hash}$&`);

/**
 * Renames the modules for cells, their index and the sandbox document.
 * @param folder The folder `generated` of an export.
 * @returns the new addresses
 */
export async function versionFiles(folder: string): Promise<Generated> {
  const at = (path: string) => join(folder, path);
  const move = async (address: string) => {
    const [path = "", hash] = address.split("?");
    if (hash === undefined) return path; // the modules of a course already have a hash in their names
    await rename(at(path), at(withHash(path, hash)));
    return withHash(path, hash);
  };
  const text = await readFile(at("doors.json"), "utf8");
  const modules: ModuleIndex = JSON.parse(text);
  modules.exports = await move(modules.exports);
  for (const entry of Object.values(modules.entryPoints)) {
    entry.code &&= await move(entry.code);
    entry.sources = await move(entry.sources);
  }
  const index = withHash("doors.json", hashOf(text));
  await writeFile(at(index), JSON.stringify(modules));
  await rm(at("doors.json"));

  const plain = "sandbox/index.html";
  const sandbox = withHash(plain, hashOf(await readFile(at(plain))));
  await rename(at(plain), at(sandbox));
  return { ...modules, index, sandbox };
}
