import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig, mergeConfig } from "vitest/config";

const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
const { resolve } = createRequire(here("../simulation/package.json"));
const isDeep = Boolean(process.env["LIGHTCONE_DEEP"]);

/** The test configuration of every project. */
const shared = defineConfig({
  // As in the command: Immer's default build reads `process.env`, and cells have no `process`.
  resolve: { alias: { immer: join(dirname(resolve("immer/package.json")), "dist/immer.production.mjs") } },
  test: {
    // Any folder, because a test file that the pattern missed would never run.
    include: ["**/*.test.{ts,tsx}"],
    exclude: ["**/{node_modules,fixtures,out,dist,.next}/**"],
    // Only stops a test that hangs. It is long because the machine may be busy, and a deep run tries more.
    testTimeout: isDeep ? 3_600_000 : 120_000,
    isolate: false, // test files share loaded modules, which saves half of the time; no test may change global state
    expect: { poll: { timeout: 60_000 } }, // also only for hangs: a browser is slow on a busy machine
    hookTimeout: 120_000,
    // Under Nx, the default would leave one of two cores idle while the last project runs.
    ...(process.env["NX_TASK_TARGET_PROJECT"] && { maxWorkers: "100%" }),
    // Tests run much code briefly, so V8 should optimize only the hottest functions. Later versions have dropped the flag.
    execArgv: process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : [],
    reporters: ["default", here("./src/covered-reporter.ts")],
    allowOnly: false,
    setupFiles: [here("./src/properties.setup.ts")],
  },
});
export default shared;

/**
 * For projects whose deep tests compute for minutes. Vite reads each imported name through a getter, which V8 cannot inline,
 * so Node loads the sources itself there. That saves 30% of the CPU time, but watch mode no longer sees these files.
 */
export const computing = isDeep
  ? mergeConfig(shared, {
      test: {
        execArgv: ["--import", "@oxc-node/core/register"],
        server: { deps: { external: [/(?<!\.test|\.setup|-reporter)\.ts$/] } },
      },
    })
  : shared;
