import { createRequire } from "node:module";
import { dirname, join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig, mergeConfig } from "vitest/config";
import { corePackages } from "./layers.mjs";

const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
const { resolve } = createRequire(here("../simulation/package.json"));
const isDeep = Boolean(process.env["LIGHTCONE_DEEP"]);
/** Set if Nx runs the tests. */
const target = process.env["NX_TASK_TARGET_TARGET"];

/** Any folder, because a test file that the pattern missed would never run. */
const testFiles = "**/*.test.{ts,tsx}";

/** The options of a whole run. Under Nx, it prints only failures, and writes a report for the summary of `npm test`. */
const ofRun = {
  reporters: [...(target ? ["minimal", "json"] : ["default"]), here("./src/covered-reporter.ts")],
  ...(target && {
    outputFile: `test-results/${target}.json`,
    maxWorkers: "100%", // the default leaves one of two cores idle
  }),
};

/** The test configuration of every project. */
const shared = defineConfig({
  // As in the command: Immer's default build reads `process.env`, and cells have no `process`.
  resolve: { alias: { immer: join(dirname(resolve("immer/package.json")), "dist/immer.production.mjs") } },
  test: {
    ...ofRun,
    include: [testFiles],
    exclude: ["**/{node_modules,fixtures,out,dist,.next}/**"],
    tags: [
      { name: "deep", description: "Runs only in the full test.", ...(!isDeep && { skip: true }) },
      {
        name: "posix",
        description: "Needs what Windows lacks, such as signals or symbolic links.",
        ...(process.platform === "win32" && { skip: true }),
      },
    ],
    // Only stops a test that hangs. It is long because the machine may be busy, and a deep run tries more.
    testTimeout: isDeep ? 3_600_000 : 120_000,
    server: { deps: { external: [/\/cli\/dist\//] } }, // the built command needs no compiler
    isolate: false, // test files share loaded modules, which saves half of the time; no test may change global state
    expect: { poll: { timeout: 60_000 } }, // also only for hangs: a browser is slow on a busy machine
    hookTimeout: 120_000,
    // Tests run much code briefly, so V8 should optimize only the hottest functions. Later versions have dropped the flag.
    execArgv: process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : [],
    allowOnly: false,
    setupFiles: [here("./src/properties.setup.ts"), here("./src/files.setup.ts")],
  },
});

/**
 * For tests that compute much. Vite reads each imported name through a getter, which V8 cannot inline, so Node loads the sources
 * itself. That saves 30% of the CPU time. Watch mode would not see these files, so only deep runs and runs under Nx do it.
 */
const computing =
  isDeep || target
    ? mergeConfig(shared, {
        test: {
          execArgv: ["--import", "@oxc-node/core/register"],
          server: { deps: { external: [/(?<!\.test|\.setup|-reporter)\.ts$/] } },
        },
      })
    : shared;

const core = `packages/{${corePackages.join()}}`;

/** All tests of the workspace. A project for each package would compile and load the simulator twenty times. */
const workspace = defineConfig({
  test: {
    ...ofRun,
    projects: [
      { ...computing, test: { ...computing.test, name: "core", include: [`${core}/${testFiles}`] } },
      mergeConfig(shared, {
        test: { name: "platform", exclude: [`${core}/**`] },
      }),
    ],
  },
});

/** Vitest also finds the root's settings when it starts in a project. It then runs the tests below that folder. */
function settingsIn(/** @type {string} */ folder) {
  const [top, name = ""] = relative(here("../.."), folder).split(sep);
  if (top === "") return workspace;
  return corePackages.includes(name) ? computing : shared;
}

export default settingsIn(process.cwd());
