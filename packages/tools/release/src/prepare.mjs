// @ts-check
/**
 * Builds the package when npm packs it. npm also runs this script after each installation of dependencies in a clone, which must not
 * take longer for it.
 */
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { root } from "./places.mjs";

const {
  npm_package_resolved: packed,
  npm_command: command,
  npm_config_local_prefix: project = "",
} = process.env;
/** In a clone, `npx --no lightcone` links the clone as a package. The command builds itself then. */
const isOwnCommand = command === "exec" && resolve(project) === resolve(root);

if (packed !== undefined && !isOwnCommand) {
  const nx = createRequire(import.meta.url).resolve("nx/bin/nx.js");
  const { status } = spawnSync(process.execPath, [nx, "run", "@lightcone/release:package"], {
    cwd: root,
    // npm prints the output of `npm pack --json` to the standard output.
    stdio: ["ignore", 2, 2],
  });
  process.exitCode = status ?? 1;
}
