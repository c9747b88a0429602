// @ts-check
/** Builds the test course twice: to `out/root` for the root of a host, and to `out/course` for the folder /course of a host. */
import { spawn } from "node:child_process";
import { join } from "node:path";

const project = join(import.meta.dirname, "..");
const lightcone = join(project, "../cli/bin/lightcone.mjs");

/** A site has only the pages of `/docs/` that its tests open. */
const sites = [
  { folder: "root", base: "", docs: "testing-services,debugging,scenes,simulation,protocols/hash-ring" },
  { folder: "course", base: "/course", docs: "debugging,scenes,lesson-syntax" },
];

for (const { folder, base, docs } of sites) {
  // Compression would double the time. `one-build.spec.ts` tests it.
  const args = [
    "build",
    `--out=../out/${folder}`,
    `--base=${base}`,
    "--origin=https://example.org",
    "--no-compress",
  ];
  const build = spawn(process.execPath, [lightcone, ...args], {
    cwd: join(project, "course"),
    stdio: "inherit",
    env: { ...process.env, LIGHTCONE_DOCS: docs },
  });
  build.on("exit", (status) => {
    if (status !== 0) process.exitCode = 1;
  });
}
