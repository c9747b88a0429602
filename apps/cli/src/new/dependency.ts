import { exec } from "node:child_process";
import { existsSync, statSync } from "node:fs";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { removeAfterExit } from "@lightcone/mdx/remove-after-exit";
import { root } from "../folders.ts";
import type { Installation } from "../installation.ts";

export type Files = readonly (readonly [path: string, content: string | Uint8Array])[];

type Dependency = { readonly specifier: string; readonly files: Files; readonly warning?: string };

/** How a new course depends on the Lightcone in `folder`. It is never a version: anybody could register our name on npm. */
export async function dependencyOn(
  { source = "", version }: Pick<Installation, "source" | "version">,
  folder = root,
): Promise<Dependency> {
  if (/^(git(\+\w+|hub|lab)?|bitbucket):/.test(source))
    return { specifier: source, files: [[".npmrc", "allow-git=root\n"]] };
  const path = source.replace(/^file:/, "");
  const isTarball = existsSync(path) && statSync(path).isFile();
  if (!isTarball && existsSync(join(folder, "apps/cli/src")))
    return {
      specifier: `file:${folder}`,
      files: [],
      warning: `The course uses the clone in ${folder}, which other computers do not have. Before you share the course, run \`npm pack\` in the clone, move the tarball into the course, and run \`npm install ./lightcone-${version}.tgz\`.\n`,
    };
  const copy = `vendor/lightcone-${version}.tgz`;
  return { specifier: `file:${copy}`, files: [[copy, await (isTarball ? readFile(path) : pack(folder))]] };
}

/** The tarball of an installed package. It packs a copy without scripts, because npm 10 runs `prepare` even with --ignore-scripts. */
async function pack(folder: string): Promise<Uint8Array> {
  const copy = await mkdtemp(join(tmpdir(), "lightcone-"));
  removeAfterExit(copy);
  try {
    for (const name of await readdir(folder))
      if (name !== "node_modules" && name !== "package.json")
        await cp(join(folder, name), join(copy, name), { recursive: true });
    const manifest = JSON.parse(await readFile(join(folder, "package.json"), "utf8")) as { version: string };
    await writeFile(
      join(copy, "package.json"),
      JSON.stringify({ ...manifest, scripts: undefined, workspaces: undefined }, null, 2),
    );
    await promisify(exec)("npm pack --loglevel=error --pack-destination=.", { cwd: copy });
    return await readFile(join(copy, `lightcone-${manifest.version}.tgz`));
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}
