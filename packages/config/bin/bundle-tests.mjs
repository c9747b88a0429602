import { dirname } from "node:path";
import { build } from "esbuild";

/**
 * A plugin that bundles each matching test file with everything that it imports from the workspace. Vitest reads each
 * imported name through a getter, which V8 cannot inline, so long computations are faster in one module.
 *
 * @param {RegExp} pattern
 * @returns {import("vitest/config").Plugin}
 */
export function bundleTests(pattern) {
  return {
    name: "bundle-tests",
    enforce: "pre",
    async load(file) {
      if (!pattern.test(file)) return null;
      const { outputFiles } = await build({
        entryPoints: [file],
        outdir: dirname(file),
        write: false,
        bundle: true,
        format: "esm",
        platform: "node",
        sourcemap: "external",
        external: ["vitest", "fast-check"],
      });
      const text = (/** @type {string} */ end) =>
        outputFiles.find(({ path }) => path.endsWith(end))?.text ?? "";
      return { code: text(".js"), map: text(".map") };
    },
  };
}
