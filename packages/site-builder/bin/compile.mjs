// @ts-check
/**
 * Compiles the site into a server that renders any course folder; `renderer.mjs` starts it. The server is in `.next/standalone`,
 * together with the scripts and styles of the pages and their compressed copies.
 */
import { spawn } from "node:child_process";
import { cp, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { compileAhead } from "../src/compile/compile-ahead.mjs";
import { compressFolder } from "../src/export/compress.mjs";
import { compiled, site } from "../src/folders.mjs";
import { writeNotices } from "../src/compile/notices.mjs";
import { step } from "./step.mjs";
import { unlessMade } from "../src/unless-made.mjs";
import { separateWorkerAddresses } from "../src/compile/worker-addresses.mjs";

await unlessMade(compiled.root, async () => {
  await step("server and scripts", async () => {
    await nextBuild();
    await cp(join(site, ".next/static"), compiled.scripts, { recursive: true });
    await separateWorkerAddresses(join(compiled.scripts, "chunks"));
    await writeNotices(site, compiled.notices);
  });
  await step("modules compiled ahead", async () => {
    /** @type {{ rootMainFiles: string[] }} */
    const { rootMainFiles } = JSON.parse(await readFile(join(site, ".next/build-manifest.json"), "utf8"));
    await compileAhead(
      join(compiled.scripts, "chunks"),
      rootMainFiles.map((path) => basename(path)),
    );
  });
  await step("compressed copies", () => compressFolder(compiled.scripts));
});

/** Runs `next build` and shows its output, which includes the reason of an error. */
function nextBuild() {
  const next = createRequire(import.meta.url).resolve("next/dist/bin/next");
  const env = { ...process.env, NEXT_TELEMETRY_DISABLED: "1", LIGHTCONE_BASE_PATH: "" };
  const child = spawn(process.execPath, [next, "build"], { cwd: site, env, stdio: "inherit" });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("exit", (code) => {
      if (code === 0) resolve(undefined);
      else reject(new Error("Read the reason above, in the output of Next."));
    });
  });
}
