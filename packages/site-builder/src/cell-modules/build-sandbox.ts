import { join } from "node:path";
import { bundleDocument } from "@lightcone/sandbox/bundle";
import { site } from "../folders.ts";

/**
 * Builds the sandbox document of the site, `outDir/index.html`, which contains the course's library.
 * @param options `dev`: readable code instead of minified code
 * @returns the document's size in bytes
 */
export const buildSandbox = ({
  outDir,
  dev = false,
}: {
  outDir: string;
  dev?: boolean;
}): Promise<{ raw: number; gzip: number }> =>
  bundleDocument({ worker: join(site, "sandbox/worker.ts"), outDir, dev });
