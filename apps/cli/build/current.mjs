// @ts-check
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { sourceFiles, sourceHash } from "./sources.mjs";

const dist = join(import.meta.dirname, "../dist");
const dayMs = 86_400_000;

/**
 * The folder of the modules that were built from the current sources. Builds them if necessary. Each build has its own folder,
 * because a running command still loads modules from it.
 * @returns {Promise<string>}
 */
export async function currentBuild() {
  const hash = sourceHash();
  const folder = join(dist, hash);
  if (!existsSync(folder)) return build(hash).then(currentBuild);
  await utimes(folder, new Date(), new Date()).catch(() => {}); // the clone may be read-only
  return join(folder, "lib");
}

/** @param {string} hash */
async function build(hash) {
  const { bundle } = await import("./bundle.mjs");
  await mkdir(dist, { recursive: true });
  await Promise.allSettled((await readdir(dist)).map((name) => removeIfUnused(join(dist, name))));
  const draft = await mkdtemp(join(dist, "draft-"));
  try {
    const { inputs } = await bundle(draft, hash);
    if (sourceHash() !== hash) return; // a file was saved in the meantime
    const hashed = new Set(sourceFiles());
    const missed = Object.keys(inputs).find(
      (path) => !path.includes("node_modules/") && !hashed.has(path.replace(/ with \{.*/, "")),
    );
    if (missed)
      throw new Error(
        `The command imports ${missed}, which is not a source of its dependencies. Add the dependency, or move the file.`,
      );
    await rename(draft, join(dist, hash));
  } catch (error) {
    if (!existsSync(join(dist, hash))) throw error; // otherwise, another command was faster
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** @param {string} folder */
async function removeIfUnused(folder) {
  if (Date.now() - (await stat(folder)).mtimeMs > dayMs) await rm(folder, { recursive: true });
}
