// @ts-check
/** Removes the modules of Next that nothing can load. Next copies whole folders, and `site.mjs` leaves out the importers of others. */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join, sep } from "node:path";

/** Any quoted path counts as an import, so that a path in a table or in `require.resolve` also keeps its module. */
const quotedPath = /(?<=["'`])(?:\.\.?|next)(?:\/[\w./@-]*)?(?=["'`])/g;

/** Next finds these modules by computed paths, or through a `package.json`. */
const alwaysKept = /\/next\/dist\/(?:compiled|server\/route-modules\/pages\/vendored)\//;

/**
 * @param {string} modules The folder that contains the package `next`.
 * @param {string} server The folder of the scripts that use it.
 */
export function pruneNext(modules, server) {
  const inNext = listScripts(join(modules, "next/dist"));
  const unused = new Set(inNext.filter((file) => !alwaysKept.test(file.replaceAll(sep, "/"))));
  const waiting = [...listScripts(server), ...listScripts(join(modules, "next"))].filter(
    (file) => !unused.has(file),
  );
  for (const file of waiting) {
    for (const path of readFileSync(file, "utf8").match(quotedPath) ?? []) {
      const named =
        path === "next" ? findMain(modules) : join(path.startsWith(".") ? dirname(file) : modules, path);
      const candidates = [named, `${named}.js`, join(named, "index.js")];
      waiting.push(...candidates.filter((candidate) => unused.delete(candidate)));
    }
  }
  for (const file of unused) rmSync(file);
}

/** @param {string} modules */
function findMain(modules) {
  const { main } = JSON.parse(readFileSync(join(modules, "next/package.json"), "utf8"));
  return join(modules, "next", main);
}

const listScripts = (/** @type {string} */ folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".js"))
    .map((entry) => join(entry.parentPath, entry.name));
