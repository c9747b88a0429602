// @ts-check
/**
 * Exports the test course twice: to `out/root` for the root of a host, and to `out/course` for the folder /course of a host.
 */
import { spawnSync } from "node:child_process";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { unlessMade } from "@lightcone/site-builder/unless-made";

const here = fileURLToPath(new URL("..", import.meta.url));
const site = fileURLToPath(new URL(".", import.meta.resolve("@lightcone/site/package.json")));

await unlessMade(join(here, "out"), () => {
  for (const [folder, basePath] of [
    ["root", ""],
    ["course", "/course"],
  ]) {
    const out = relative(site, join(here, "out", String(folder)));
    const { status } = spawnSync(process.execPath, [join(site, "../../packages/site-builder/bin/build.mjs"), out], {
      stdio: "inherit",
      env: {
        ...process.env,
        LIGHTCONE_BASE_PATH: basePath,
        LIGHTCONE_DOCS: "write-a-protocol,globals,simulation,checkers,protocols/hash-ring",
        LIGHTCONE_COURSE: join(here, "course/content"),
      },
    });
    if (status !== 0) process.exit(1);
  }
});
