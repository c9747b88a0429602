/** A copy of a checkout that looks like a fresh clone after the installation. */
import { requireGit } from "@lightcone/config/git";
import { execFileSync } from "node:child_process";
import { constants, existsSync, globSync } from "node:fs";
import {
  copyFile,
  cp,
  link,
  mkdir,
  mkdtemp,
  readdir,
  readlink,
  rm,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { linkProjects, workspace } from "./checkout.ts";

/** Next compiles nothing below a `node_modules`, and follows no link out of its root. So it needs a complete copy. */
export async function inFreshCopy<Result>(
  root: string,
  use: (copy: string) => Promise<Result>,
): Promise<Result> {
  const copy = await mkdtemp(join(tmpdir(), "lightcone-bench-"));
  try {
    if (root === workspace) for (const path of sourceFiles()) await cp(join(root, path), join(copy, path));
    else await cp(root, copy, { recursive: true, filter: (path) => path !== join(root, "node_modules") });
    // npm installs some packages inside the project that needs them.
    for (const folder of globSync(["node_modules", "{apps,packages}/*/node_modules"], { cwd: workspace }))
      if (existsSync(join(copy, dirname(folder))))
        await linkFiles(join(workspace, folder), join(copy, folder));
    linkProjects(copy);
    await removePolyfills(copy);
    return await use(copy);
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}

/** Release 1.5.0 imports core-js, which is no longer installed. Node has all these methods itself. */
async function removePolyfills(copy: string): Promise<void> {
  const polyfills = join(copy, "packages/authoring/src/contained/newer-methods.ts");
  if (existsSync(polyfills)) await writeFile(polyfills, "");
}

/** The environment without variables such as LIGHTCONE_BASE_PATH, which would change the site. */
export const plainEnvironment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("LIGHTCONE_")));

/** The files of the working tree that git does not ignore. */
function sourceFiles(): string[] {
  requireGit("This benchmark");
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", args, { cwd: workspace, encoding: "utf8", maxBuffer: Infinity }).split(
    "\0",
  );
  return paths.filter((path) => path !== "" && existsSync(join(workspace, path)));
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
