/** Builds the exported site of the working tree and of an earlier commit. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, rename } from "node:fs/promises";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { serve } from "@lightcone/site-builder";
import { workspace } from "../checkout.ts";
import { inFreshCopy, plainEnvironment } from "../fresh-copy.ts";
import type { Checkout } from "../part.ts";

/** `place` is the folder or the address of the site. */
export type Site = Checkout & { readonly place: string };

/** The working tree comes first, and is not built if `site` is given. */
export async function sitesToCompare(site: string | undefined, earlier: Checkout | null): Promise<Site[]> {
  const sides = [{ name: "now", root: workspace, place: site ?? (await buildCurrentSite()) }];
  if (earlier) sides.push({ ...earlier, place: await buildEarlierSite(earlier) });
  return sides;
}

/** Returns the folder of the site. Nx skips the build if nothing has changed. */
async function buildCurrentSite(): Promise<string> {
  console.log("Building the site. This can take many minutes; --site uses one that is already built.\n");
  const nx = createRequire(join(workspace, "package.json")).resolve("nx/bin/nx.js");
  await node([nx, "run", "@lightcone/site:build"], workspace);
  return join(workspace, "apps/site/out");
}

/** Returns the folder of the site, which is built once. */
async function buildEarlierSite({ name, root }: Checkout): Promise<string> {
  const site = `${root}-site`;
  if (existsSync(site)) return site;
  console.log(`Building the site of ${name}. This takes a few minutes, once.\n`);
  await inFreshCopy(root, async (copy) => {
    for (const task of ["compile", "cell-modules", "build"])
      await node([`tasks/${task}.ts`], join(copy, "apps/site"));
    await cp(join(copy, "apps/site/out"), `${site}.partial`, { recursive: true });
    await rename(`${site}.partial`, site);
  });
  return site;
}

/** Serves the folder of a site. An address is served already. */
export async function hostOf(site: string): Promise<{ readonly url: string; close(): Promise<void> }> {
  if (site.startsWith("http://")) return { url: site.replace(/\/?$/, "/"), close: async () => {} };
  if (!existsSync(join(site, "index.html"))) throw new Error(`There is no built site in ${resolve(site)}.`);
  return serve({ dir: site, port: 0 });
}

export async function node(args: readonly string[], cwd: string): Promise<void> {
  await promisify(execFile)(process.execPath, args, {
    cwd,
    env: plainEnvironment(),
    maxBuffer: Infinity,
  }).catch(({ stdout = "", stderr = "" }: { stdout?: string; stderr?: string }) => {
    throw new Error(`This command failed: node ${args.join(" ")}\n${stdout}${stderr}`);
  });
}
