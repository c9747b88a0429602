/** Builds the sandbox document, the modules that cells may import and the service worker. An edited protocol needs only this task. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { buildModules, buildSandbox, buildServiceWorker } from "@lightcone/site-builder/cell-modules";
import { compiled } from "@lightcone/site-builder/folders";

const outDir = join(compiled.files, "generated");
await rm(compiled.files, { recursive: true, force: true });
await Promise.all([
  buildSandbox({ outDir: join(outDir, "sandbox") }),
  buildModules({ outDir }),
  buildServiceWorker({ outDir }),
]);
