/** The file that keeps the token of `lightcone dev` from one start to the next. */
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createToken, isToken } from "./access.ts";

/**
 * Reads the token in a project's folder `.lightcone`, which Git ignores. A missing or damaged token is replaced, and so is one that other
 * users can read, as after a copy from another computer.
 */
export function loadToken(project: string): string {
  const folder = join(project, ".lightcone");
  const file = join(folder, "dev-token");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, ".gitignore"), "# Lightcone writes this folder.\n*\n");
  const stored = readPrivateFile(file).trim();
  if (isToken(stored)) return stored;
  const token = createToken();
  rmSync(file, { force: true });
  writeFileSync(file, `${token}\n`, { mode: 0o600, flag: "wx" });
  return token;
}

/** Empty if the file is missing, or is not the current user's alone. */
function readPrivateFile(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return "";
  // On Windows, a file has the rights of its folder, and its mode says nothing.
  const isPrivate =
    process.platform === "win32" || (stats.uid === process.getuid?.() && (stats.mode & 0o077) === 0);
  return isPrivate ? readFileSync(file, "utf8") : "";
}
