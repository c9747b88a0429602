#!/usr/bin/env node
// Checks the types of all projects. Sources may use only the types of
// their platform. Tests are not checked, because running them is enough. The native compiler takes a quarter of the time.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { layers } from "../layers.mjs";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const cache = join(root, "node_modules/.cache/lightcone/types");
const compiler = dirname(createRequire(import.meta.url).resolve("typescript-native/package.json"));

mkdirSync(cache, { recursive: true });
for (const { name, config } of programsOf(Object.values(layers).map(({ folder }) => folder))) {
  const file = join(cache, `${name.replaceAll(/[\\/]/g, "-")}.json`);
  writeFileSync(file, JSON.stringify(config));
  // Each further thread would check the shared types again.
  const args = ["-p", file, "--singleThreaded", "--incremental"];
  const { status } = spawnSync(process.execPath, [join(compiler, "bin/tsc"), ...args], {
    cwd: root,
    env: { GOGC: "400", ...process.env }, // the compiler keeps almost all that it allocates, so collecting less saves a fifth
    stdio: "inherit",
  });
  if (status !== 0) process.exitCode = 1;
}

/**
 * The compiler also checks all sources that a project imports. So projects with the same options share one program, which has
 * the name of the first.
 *
 * @param {string[]} folders
 */
function programsOf(folders) {
  /** @type {Map<string, { name: string, config: { extends: string, include: string[], exclude: string[] } }>} */
  const programs = new Map();
  for (const folder of folders) {
    const inFolder = (/** @type {string} */ path) => join(root, folder, path).replaceAll("\\", "/");
    const own = inFolder("tsconfig.json");
    const { extends: preset, compilerOptions, include, exclude = [] } = JSON.parse(readFileSync(own, "utf8"));
    const options = JSON.stringify([inFolder(preset), compilerOptions]);
    const program = programs.get(options) ?? {
      name: folder,
      config: { extends: own, include: [], exclude: [] },
    };
    program.config.include.push(...include.map(inFolder));
    program.config.exclude.push(...exclude.map(inFolder));
    programs.set(options, program);
  }
  return programs.values();
}
