import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { libraryFile } from "../course-files.mjs";
import { openMemory, type Memory } from "./memory.ts";

/** The modules whose code answers depend on. In an installed package, they all change only with its version. */
const modules = ["cli", "load", "type-check", "thread", "parts"];

/**
 * The memory of an installed package for a course. It is in the nearest `node_modules`, beside the caches of other programs. Null if there
 * is none.
 */
export function installedMemory(course: string, version: string): Memory | null {
  const packages = packagesAbove(course);
  if (packages === null) return null;
  return openMemory(join(packages, ".cache/lightcone/answers"), {
    ...Object.fromEntries(modules.map((name) => [name, version])),
    "course/library": `${version} ${libraryOf(course)}`,
  });
}

function packagesAbove(folder: string): string | null {
  const packages = join(folder, "node_modules");
  if (existsSync(packages)) return packages;
  return dirname(folder) === folder ? null : packagesAbove(dirname(folder));
}

/** A hash of the course's own library; empty if it uses the standard one. */
function libraryOf(course: string): string {
  const file = join(course, libraryFile);
  return existsSync(file) ? createHash("sha256").update(readFileSync(file)).digest("base64url") : "";
}
