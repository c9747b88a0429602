import { execFileSync } from "node:child_process";
import { requireGit } from "./git.mjs";

/** Every file that Git tracks or would track, sorted. @param {string} root */
export function listFiles(root) {
  requireGit("This check");
  // Git refuses a clone of another user, such as one mounted into a container. Reading it is safe.
  const args = ["-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  return execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 1 << 28 })
    .split("\0")
    .filter(Boolean)
    .sort();
}
