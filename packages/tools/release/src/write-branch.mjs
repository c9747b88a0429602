// @ts-check
/**
 * Commits the built package to the branch `release`, from which npm installs it without a build. The work tree and the current branch
 * stay as they are. `dist` must be up to date.
 *     node packages/tools/release/src/write-branch.mjs
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { releasedManifest } from "./manifest.mjs";
import { root } from "./places.mjs";

const branch = "refs/heads/release";

/** A program makes these commits, also on machines where git knows no user. */
const author = { name: "Lightcone", email: "release@localhost" };

/**
 * Returns the commit, which continues the branch. If the branch has the same files already, it stays as it is.
 * @param {string} repository The folder of git's own files.
 */
export function writeBranch(repository) {
  const draft = mkdtempSync(join(tmpdir(), "release-"));
  const env = {
    ...process.env,
    GIT_DIR: repository,
    GIT_WORK_TREE: root,
    GIT_INDEX_FILE: join(draft, "index"),
    GIT_AUTHOR_NAME: author.name,
    GIT_AUTHOR_EMAIL: author.email,
    GIT_COMMITTER_NAME: author.name,
    GIT_COMMITTER_EMAIL: author.email,
  };
  /** @param {readonly string[]} args @param {string} [input] */
  const git = (args, input = "") =>
    execFileSync("git", args, {
      cwd: root,
      env,
      encoding: "utf8",
      input,
      stdio: ["pipe", "pipe", "inherit"],
    }).trim();
  try {
    const manifest = readFileSync(join(root, "package.json"), "utf8");
    git(["add", "--force", "--", ...JSON.parse(manifest).files, "LICENSE", "README.md"]);
    const blob = git(["hash-object", "-w", "--stdin"], releasedManifest(manifest));
    git(["update-index", "--add", "--cacheinfo", `100644,${blob},package.json`]);
    const tree = git(["write-tree"]);
    const [last, lastTree] = git(["for-each-ref", "--format=%(objectname) %(tree)", branch]).split(" ");
    if (last && lastTree === tree) return last;
    const parent = last ? ["-p", last] : [];
    const commit = git(["commit-tree", tree, ...parent, "-m", `Release ${JSON.parse(manifest).version}`]);
    git(["update-ref", branch, commit]);
    return commit;
  } finally {
    rmSync(draft, { recursive: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const find = ["rev-parse", "--absolute-git-dir"];
  const commit = writeBranch(execFileSync("git", find, { cwd: root, encoding: "utf8" }).trim());
  console.log(`The branch "release" is at ${commit}.`);
}
