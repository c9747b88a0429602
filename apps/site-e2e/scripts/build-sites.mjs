// @ts-check
/** Builds the test course twice: to `out/root` for the root of a host, and to `out/course` for the folder /course of a host. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";

const project = join(import.meta.dirname, "..");
const lightcone = join(project, "../../packages/cli/bin/lightcone.mjs");

for (const [folder, base] of Object.entries({ root: "", course: "/course" })) {
  // Compression would double the time. `one-build.spec.ts` tests it.
  const args = [
    "build",
    `--out=../out/${folder}`,
    `--base=${base}`,
    "--origin=https://example.org",
    "--no-compress",
  ];
  const { status } = spawnSync(process.execPath, [lightcone, ...args], {
    cwd: join(project, "course"),
    stdio: "inherit",
    env: {
      ...process.env,
      LIGHTCONE_DOCS: "write-a-protocol,debugging,scenes,globals,simulation,checkers,protocols/hash-ring",
    },
  });
  if (status !== 0) process.exit(1);
}
