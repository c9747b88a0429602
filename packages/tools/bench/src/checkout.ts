import { execFileSync, spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import type { Checkout } from "./part.ts";

export const workspace = join(import.meta.dirname, "../../../..");

/** Code in this folder finds the third-party packages of the workspace. */
export const cacheOf = (repository: string) => join(repository, "node_modules/.cache/lightcone/bench");

/** Copies a commit into the cache, once. Returns a message instead if git or the commit is missing. */
export function checkOut(name: string, cwd = workspace): Checkout | string {
  const found = spawnSync("git", ["rev-parse", "--verify", "--end-of-options", `${name}^{commit}`], {
    cwd,
    encoding: "utf8",
  });
  if (found.error) return `The comparison with ${name} needs git. Install git, or pass --against none.`;
  if (found.status !== 0)
    return `Git does not find the commit "${name}". Check the name, and use a full clone (git fetch --unshallow).`;
  const hash = found.stdout.trim();
  const root = join(cacheOf(cwd), hash);
  const marker = join(root, ".complete");
  if (!existsSync(marker)) {
    rmSync(root, { recursive: true, force: true });
    mkdirSync(root, { recursive: true });
    const env = { ...process.env, GIT_INDEX_FILE: join(root, ".index") }; // leaves the user's index alone
    execFileSync("git", ["read-tree", hash], { cwd, env });
    execFileSync("git", ["checkout-index", "--all", `--prefix=${root}/`], { cwd, env });
    linkProjects(root);
    writeFileSync(marker, "");
  }
  return { name, root };
}

/** The command of a checkout, wherever that commit has it. */
export const locateCommand = (root: string): string =>
  join(root, JSON.parse(readFileSync(join(root, "package.json"), "utf8")).bin.lightcone);

/** Makes the names of the projects in `root` refer to their folders. */
export function linkProjects(root: string): void {
  const scope = join(root, "node_modules/@lightcone");
  mkdirSync(scope, { recursive: true });
  const projects = ["apps", "packages", "packages/tools"]
    .map((folder) => join(root, folder))
    .filter(existsSync)
    .flatMap((parent) => readdirSync(parent).map((name) => join(parent, name)));
  for (const folder of [...projects, join(root, "content")].filter(existsSync))
    symlinkSync(folder, join(scope, basename(folder)), "junction");
}
