/** Builds the exported site of the working tree and of an earlier commit. */
import { execFile } from "node:child_process";
import { constants, existsSync } from "node:fs";
import { copyFile, cp, link, mkdir, mkdtemp, readdir, readlink, rename, rm, symlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { linkProjects, workspace } from "../checkout.ts";
import type { Checkout } from "../part.ts";

/** Returns the folder of the site. Nx skips the build if nothing has changed. */
export async function buildCurrentSite(): Promise<string> {
  const nx = createRequire(join(workspace, "package.json")).resolve("nx/bin/nx.js");
  await node([nx, "run", "@lightcone/site:build"], workspace);
  return join(workspace, "apps/site/out");
}

/** Returns the folder of the site, which is built once. */
export async function buildEarlierSite({ name, root }: Checkout): Promise<string> {
  const site = `${root}-site`;
  if (existsSync(site)) return site;
  console.log(`Building the site of ${name}. This takes a few minutes, once.\n`);
  // Next compiles nothing below a `node_modules`, and follows no link out of its root. So it gets a complete copy.
  const copy = await mkdtemp(join(tmpdir(), "lightcone-bench-"));
  try {
    await cp(root, copy, { recursive: true, filter: (path) => path !== join(root, "node_modules") });
    await linkFiles(join(workspace, "node_modules"), join(copy, "node_modules"));
    linkProjects(copy);
    for (const task of ["compile", "cell-modules", "build"])
      await node(["--import", "tsx/esm", `tasks/${task}.ts`], join(copy, "apps/site"));
    await cp(join(copy, "apps/site/out"), `${site}.partial`, { recursive: true });
    await rename(`${site}.partial`, site);
    return site;
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}

/** Copies the third-party packages, as hard links if the file system allows them. */
async function linkFiles(from: string, to: string): Promise<void> {
  await mkdir(to);
  const entries = await readdir(from, { withFileTypes: true });
  const wanted = entries.filter(({ name }) => ![".cache", ".bin", "@lightcone"].includes(name));
  await Promise.all(
    wanted.map(async (entry) => {
      const source = join(from, entry.name);
      const target = join(to, entry.name);
      if (entry.isDirectory()) return linkFiles(source, target);
      if (entry.isSymbolicLink()) return symlink(resolve(from, await readlink(source)), target, "junction");
      return link(source, target).catch(() => copyFile(source, target, constants.COPYFILE_FICLONE));
    }),
  );
}

async function node(args: readonly string[], cwd: string): Promise<void> {
  // Variables such as LIGHTCONE_BASE_PATH would change the site.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !name.startsWith("LIGHTCONE_")),
  );
  await promisify(execFile)(process.execPath, args, { cwd, env, maxBuffer: Infinity }).catch(
    ({ stdout = "", stderr = "" }: { stdout?: string; stderr?: string }) => {
      throw new Error(`The site cannot be built.\n${stdout}${stderr}`);
    },
  );
}
