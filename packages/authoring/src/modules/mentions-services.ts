import { readdirSync } from "node:fs";
import { join } from "node:path";
import { usesServices } from "@lightcone/cells";
import type { ModuleFiles } from "../course/module-files.ts";
import { readSource } from "../types/type-program.ts";

/** Whether any file of the modules mentions `lightcone/services`. Like the cells of a lesson, all of them can then name its globals. */
export function mentionsServices({ folder, inside }: ModuleFiles): boolean {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => join(folder, file))
    .filter((path) => /(?<!\.test)\.ts$/.test(path) && inside(path) !== null);
  return usesServices(paths.map((path) => ({ source: readSource(path) ?? "" })));
}
