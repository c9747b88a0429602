// @ts-check
/**
 * Builds the sandbox document, the modules that cells may import and the service worker, with compressed copies. If you edit a
 * protocol, nothing else of the site changes.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { buildDoors } from "../src/cell-modules/build-modules.mjs";
import { buildSandbox } from "../src/cell-modules/build-sandbox.mjs";
import { compressFolder } from "../src/export/compress.mjs";
import { compiled } from "../src/folders.mjs";
import { buildServiceWorker } from "../src/offline/build-worker.mjs";
import { step } from "./step.mjs";
import { unlessMade } from "../src/unless-made.mjs";

await unlessMade(compiled.files, () =>
  step("sandbox and doors", async () => {
    await rm(compiled.files, { recursive: true, force: true });
    const outDir = join(compiled.files, "generated");
    await Promise.all([
      buildSandbox({ outDir: join(outDir, "sandbox") }),
      buildDoors({ outDir }),
      buildServiceWorker({ outDir }),
    ]);
    await compressFolder(compiled.files);
  }),
);
