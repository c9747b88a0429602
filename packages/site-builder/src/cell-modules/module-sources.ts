/**
 * The TypeScript sources of an entry point, for the editor's virtual disk. The editor gets sources and not declarations, because it
 * shows their comments and opens them as definitions. Monaco does not read `exports` in a package.json, so each entry point gets a
 * file of its own. The sources import each other by the names that cells write.
 */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join, posix, relative, resolve, sep } from "node:path";
import { ts } from "./compiler.ts";
import { stripInternalExports } from "./internal-exports.ts";
import { locateModule } from "./locate-module.ts";

/** Third-party packages that appear in no exported type, so the editor does not need them. */
const wrapped = ["immer"];

export type ModuleSources = {
  /** Texts by path under the root of the virtual disk. */
  readonly files: Record<string, string>;
  /** The entry points that these files import. */
  readonly needs: string[];
};

/**
 * The sources of entry points, and of the entry points that they import, by name. An entry point does not repeat the files of its
 * package's main entry point.
 */
export async function sourcesOf(entryPoints: readonly string[]): Promise<Map<string, ModuleSources>> {
  const found = new Map<string, ModuleSources>();
  const waiting = [...entryPoints];
  for (const entryPoint of waiting) {
    if (found.has(entryPoint)) continue;
    const main = entryPoint.split("/").slice(0, 2).join("/");
    const outer = entryPoint !== main && waiting.includes(main) ? main : null;
    const { files, needs } = await filesOf(entryPoint);
    if (outer !== null) {
      needs.add(outer);
      for (const path of Object.keys(found.get(outer)?.files ?? {})) delete files[path];
    }
    found.set(entryPoint, { files, needs: [...needs].sort() });
    waiting.push(...needs);
  }
  return found;
}

/** The files of an entry point that belong to no other one, and the entry points that they import. */
async function filesOf(entryPoint: string) {
  const entry = await pathOnDisk(located(entryPoint));
  const folder = `node_modules/${entryPoint}`;
  const target = posix.relative(folder, entry.path);
  const files: Record<string, string> = {
    [`${folder}/index.ts`]: `export * from "${target.startsWith(".") ? target : `./${target}`}";\n`,
  };
  const needs = new Set<string>();
  await addSource(entry.file, files, needs);
  return { files, needs };
}

function located(entryPoint: string) {
  try {
    return locateModule(entryPoint);
  } catch {
    throw new Error(
      `There is no "${entryPoint}", which an entry point or its sources import: the editor would not find its types.`,
    );
  }
}

/** Adds a source file and all files that it imports, directly or indirectly. */
async function addSource(file: string, files: Record<string, string>, needs: Set<string>) {
  const { path } = await pathOnDisk(file);
  if (path in files) return;
  const source = renameSpecifiers(stripInternalExports(await readFile(file, "utf8")));
  files[path] = source;
  for (const { fileName: specifier } of ts.preProcessFile(source).importedFiles) {
    if (specifier.startsWith(".")) {
      const next = resolve(dirname(file), specifier);
      if (!existsSync(next)) throw new Error(`${path} imports "${specifier}", which does not exist.`);
      await addSource(next, files, needs);
    } else if (specifier.startsWith("lightcone/")) needs.add(specifier);
    else if (!wrapped.includes(specifier))
      throw new Error(`${path} imports "${specifier}": modules for cells cannot use third-party code.`);
  }
}

/** The source with imports of `lightcone/NAME` instead of `@lightcone/NAME`. */
function renameSpecifiers(source: string): string {
  let renamed = source;
  for (const { fileName, pos } of ts.preProcessFile(source).importedFiles.toReversed())
    if (fileName.startsWith("@lightcone/")) renamed = renamed.slice(0, pos + 1) + renamed.slice(pos + 2); // `pos` is at the quote
  return renamed;
}

/** The path of a package's file on the editor's virtual disk. */
async function pathOnDisk(file: string) {
  const { name, folder } = await packageAround(dirname(file));
  return {
    file,
    path: `node_modules/${name.slice("@".length)}/${relative(folder, file).split(sep).join("/")}`,
  };
}

/** The package that contains each folder. Remembered, because every import asks for it. */
const packages = new Map<string, Promise<Package>>();

export type Package = { name: string; folder: string };

function packageAround(folder: string): Promise<Package> {
  const found = packages.get(folder) ?? readPackageAround(folder);
  packages.set(folder, found);
  return found;
}

async function readPackageAround(folder: string): Promise<Package> {
  const manifest = join(folder, "package.json");
  if (existsSync(manifest)) return { name: JSON.parse(await readFile(manifest, "utf8")).name, folder };
  if (folder === dirname(folder)) throw new Error("A source file belongs to no package.");
  return packageAround(dirname(folder));
}
