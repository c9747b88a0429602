/** Tells the bundler how to read the course's own files, and what they may import. */
import { readFile } from "node:fs/promises";
import { extname, relative, resolve } from "node:path";
import type { OnResolveArgs, OnResolveResult, Plugin } from "esbuild";
import { decodeText } from "@lightcone/mdx/load";
import { isCourseModule } from "@lightcone/cells/module-names";
import { rootModule, generateRootSource } from "@lightcone/cells/root-module";
import { isOurs, isPath, notImportable, type Words } from "../types/import-advice.ts";
import type { ModuleFiles } from "../course/module-files.ts";
import { mentionsServices } from "./mentions-services.ts";
import { hiddenGlobalsModule, hiddenGlobalsSource, withHiddenGlobals } from "./hidden-globals.ts";

export const entryPrefix = "entry:";

/** The texts of the own files by their paths, and their imports of packages. */
export type Seen = {
  readonly texts: Map<string, string>;
  readonly imports: { readonly importer: string; readonly specifier: string }[];
};

const forCells = /^lightcone\/(?:(?:simulation|simulation\/draft|services)$|checkers|matrix|protocols\/)/;

export const outside: Words = {
  message: "this file is outside the folder `modules`",
  hint: "Move the file into that folder: readers get the source of all files that modules import.",
};

const otherKind: Words = {
  message: "a module can import only TypeScript and JSON files of the course",
  hint: "Save code in a `.ts` file, and data in a `.json` file.",
};

/** The bundler adds the place of the import. */
const refuse = (detail: Words) => ({ errors: [{ text: detail.message, detail }] });

export function ownFiles(files: ModuleFiles): { readonly plugin: Plugin; readonly seen: Seen } {
  const seen: Seen = { texts: new Map(), imports: [] };
  const hasServices = mentionsServices(files);

  function find({ path, importer, namespace, resolveDir, kind }: OnResolveArgs): OnResolveResult | null {
    if (kind === "entry-point") return { path: path.slice(entryPrefix.length), namespace: "entry" };
    if (path === hiddenGlobalsModule) return { path, namespace: hiddenGlobalsModule };
    // Each file has its own copy of the root, from which the bundler removes the modules that the file does not use.
    if (path === rootModule) return { path: relative(files.folder, importer), namespace: rootModule };
    if (namespace === rootModule) return { path, external: true, sideEffects: false };
    if (forCells.test(path)) return { path, external: true };
    if (isOurs(path) || /^(?:https?:)?\/\//.test(path)) return refuse(notImportable(path, false));
    if (namespace !== "entry" && !seen.texts.has(importer)) return null;
    if (isCourseModule(path))
      return files.entries.has(path)
        ? { path: resolve(files.entries.get(path)!) }
        : refuse(notImportable(path, false));
    if (isPath(path)) return files.inside(resolve(resolveDir, path)) === null ? refuse(outside) : null;
    seen.imports.push({ importer, specifier: path });
    return null;
  }

  const setup: Plugin["setup"] = (bundle) => {
    bundle.onResolve({ filter: /./ }, find);
    // Only a namespace object has the names that `export *` takes from a CommonJS package.
    bundle.onLoad({ filter: /./, namespace: "entry" }, ({ path }) => ({
      contents: `import * as all from ${JSON.stringify(path)}; export default all;`,
    }));
    bundle.onLoad({ filter: /./, namespace: rootModule }, () => ({
      contents: generateRootSource(),
      loader: "ts",
    }));
    bundle.onLoad({ filter: /./, namespace: hiddenGlobalsModule }, () => ({ contents: hiddenGlobalsSource }));
    bundle.onLoad({ filter: /./, namespace: "file" }, async ({ path }) => {
      if (files.inside(path) === null) return null;
      const loader = extname(path).slice(1);
      if (loader !== "ts" && loader !== "json") return refuse(otherKind);
      const text = decodeText(await readFile(path), files.nameOf(path));
      if (!text.ok) return refuse(text.problems[0]!);
      seen.texts.set(path, text.value);
      const needsGlobals = hasServices && loader === "ts";
      return { contents: needsGlobals ? await withHiddenGlobals(text.value) : text.value, loader };
    });
  };
  return { plugin: { name: "own files", setup }, seen };
}
