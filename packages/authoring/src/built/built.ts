import { execFileSync } from "node:child_process";
import { join } from "node:path";

/** False if a loader for TypeScript runs the sources, as in tests. Threads have no such loader. */
export const isBuilt = !import.meta.filename.endsWith(".ts");

let folder = isBuilt ? import.meta.dirname : undefined;

/** The path of a built module, such as the first module of a thread. `apps/cli/build/entry-points.mjs` lists the names. */
export function builtFile(name: string): string {
  folder ??= execFileSync(
    process.execPath,
    [join(import.meta.dirname, "../../../../apps/cli/build/build.mjs")],
    {
      encoding: "utf8",
    },
  ).trim();
  return join(folder, `${name}.mjs`);
}

/** The path of the built module that users import by this name, such as `lightcone/simulation`. */
export const builtModule = (name: string): string =>
  builtFile(name === "lightcone" ? "index" : name.slice("lightcone/".length));
