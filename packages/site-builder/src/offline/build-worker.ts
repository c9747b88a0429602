import { join } from "node:path";
import { build } from "esbuild";
import { workerFile } from "./visit-script.ts";

/**
 * Bundles the service worker into the folder of generated files. Only an export moves it to the top of the site, where it
 * can serve the pages. The development servers therefore have none.
 */
export const buildServiceWorker = ({ outDir }: { outDir: string }) =>
  build({
    entryPoints: [join(import.meta.dirname, "../service-worker/main.ts")],
    outfile: join(outDir, workerFile),
    bundle: true,
    minify: true,
    target: "es2022",
    logLevel: "warning",
  });
