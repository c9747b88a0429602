// @ts-check
import { join } from "node:path";
import { build } from "esbuild";
import { site } from "../folders.mjs";
import { workerFile } from "./visit-script.mjs";

/**
 * Bundles the service worker into the folder of generated files. Only an export moves it to the top of the site, where it
 * can serve the pages. The development servers therefore have none.
 * @param {{ outDir: string }} options
 */
export const buildServiceWorker = ({ outDir }) =>
  build({
    entryPoints: [join(site, "../../packages/site-builder/src/service-worker/main.ts")],
    outfile: join(outDir, workerFile),
    bundle: true,
    minify: true,
    target: "es2022",
    logLevel: "warning",
  });
