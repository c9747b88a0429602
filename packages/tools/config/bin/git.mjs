import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../../../..");

export const hasGit = () => spawnSync("git", ["--version"]).status === 0;

/**
 * Ends the process with one sentence unless Git is installed and the workspace is a clone.
 *
 * @param {string} subject Begins the sentence, such as "The lint".
 */
export function requireGit(subject) {
  if (!existsSync(join(root, ".git")))
    console.error(
      `${subject} needs a Git clone, so get the repository with \`git clone\` instead of downloading it.`,
    );
  else if (!hasGit()) console.error(`${subject} needs Git, so install it from https://git-scm.com.`);
  else return;
  process.exit(1);
}
