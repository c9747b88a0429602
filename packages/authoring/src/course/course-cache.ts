import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { loadBundler } from "../built/load-bundler.ts";
import { libraryFile } from "./course-files.ts";
import { openCache, sha256, type ResultCache } from "../cache/result-cache.ts";

/**
 * The result cache of a course, in the nearest `node_modules`. `build` is the hash of Lightcone's build. Null if there is no such
 * folder, or if some of the code is unknown.
 */
export function courseCache(course: string, build: string | undefined): ResultCache | null {
  const packages = packagesAbove(course);
  if (packages === null || build === undefined) return null;
  const library = libraryHash(join(course, libraryFile));
  return library === null
    ? null
    : openCache(join(packages, ".cache/lightcone/results"), `${build} ${library}`);
}

function packagesAbove(folder: string): string | null {
  const packages = join(folder, "node_modules");
  if (existsSync(packages)) return packages;
  return dirname(folder) === folder ? null : packagesAbove(dirname(folder));
}

/** A hash of a course's own library and of its imports; empty if the course has none, and null if it does not compile. */
export function libraryHash(file: string): string | null {
  if (!existsSync(file)) return "";
  try {
    const { outputFiles } = loadBundler().buildSync({
      entryPoints: [file],
      absWorkingDir: dirname(file),
      external: ["@lightcone/*", "lightcone", "lightcone/*"],
      bundle: true,
      format: "esm",
      platform: "node",
      write: false,
      logLevel: "silent",
    });
    return sha256(outputFiles[0]!.contents);
  } catch {
    return null; // loading the library reports the error
  }
}
