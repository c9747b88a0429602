// @ts-check
import { build } from "esbuild";
import { fileURLToPath } from "node:url";

/** Bundles Mermaid as one file, and its plugin for formulas as another. Next would add their chunks to every site. */
export const bundleMermaid = () =>
  build({
    absWorkingDir: fileURLToPath(new URL(".", import.meta.url)),
    entryPoints: { mermaid: "../src/mermaid/draw.ts", "mermaid-math": "@mermaid-js/plugin-math" },
    external: ["@mermaid-js/diagram-*/ascii"], // Mermaid imports these only to draw with characters
    outdir: "dist",
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: true,
    logLevel: "error",
  });
