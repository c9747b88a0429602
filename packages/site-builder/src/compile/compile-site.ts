import { spawn, type ChildProcess } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { cp, readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { compiled, site } from "../folders.ts";
import { addCompileHints } from "./compile-hints.ts";
import { writeNotices } from "./notices.ts";

/** Compiles the site into a server that renders any course folder. It is in `.next/standalone`, with the pages' scripts and styles. */
export async function compileSite(): Promise<void> {
  // These modules change scripts that browsers keep forever, so the names of the scripts also depend on them.
  const hash = createHash("sha256");
  for (const path of ["compile-hints.ts", "../html/base-path.ts"])
    hash.update(await readFile(new URL(path, import.meta.url)));
  const salt = hash.digest("hex");
  const [status] = await once(
    startNext(["build"], { LIGHTCONE_BASE_PATH: "", NEXT_HASH_SALT: salt }),
    "exit",
  );
  if (status !== 0)
    throw new Error("The site was not compiled. Read the reason above, in the output of Next.");
  await cp(join(site, ".next/static"), compiled.scripts, { recursive: true });
  await addCompileHints(join(compiled.scripts, "chunks"));
  await writeNotices(site, compiled.notices);
}

/** Runs a command of Next on the site, and shows its output. */
function startNext(args: readonly string[], variables: Readonly<Record<string, string>>): ChildProcess {
  const next = createRequire(join(site, "package.json")).resolve("next/dist/bin/next");
  const env = { ...process.env, NEXT_TELEMETRY_DISABLED: "1", ...variables };
  return spawn(process.execPath, [next, ...args], { cwd: site, env, stdio: "inherit" });
}
