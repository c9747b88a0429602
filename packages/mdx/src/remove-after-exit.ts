import { spawn } from "node:child_process";
import type { Socket } from "node:net";

/**
 * Removes a temporary folder when this process has ended, even by a signal, or when the returned function is called.
 * A shell waits for that, because a listener for Ctrl+C would not run while a course's code is in an endless loop.
 */
export function removeAfterExit(folder: string): () => void {
  if (process.platform === "win32") return () => {};
  const shell = spawn("/bin/sh", ["-c", 'read _; rm -rf -- "$1"', "sh", folder], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  }).on("error", () => {});
  shell.unref();
  (shell.stdin as Socket | undefined)?.unref();
  return () => shell.stdin?.destroy();
}
