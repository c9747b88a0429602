import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

const here = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));

/** The test configuration of every project. */
export default defineConfig({
  test: {
    // Any folder, because a test file that the pattern missed would never run.
    include: ["**/*.test.{ts,tsx}"],
    exclude: ["**/{node_modules,fixtures,out,dist,.next}/**"],
    // Only stops a test that hangs. It is long because the machine may be busy, and a deep run tries more.
    testTimeout: process.env["LIGHTCONE_DEEP"] ? 3_600_000 : 120_000,
    isolate: false, // test files share loaded modules, which saves half of the time; no test may change global state
    expect: { poll: { timeout: 60_000 } }, // also only for hangs: a browser is slow on a busy machine
    hookTimeout: 120_000,
    allowOnly: false,
    setupFiles: [here("./src/properties.setup.ts")],
  },
});
