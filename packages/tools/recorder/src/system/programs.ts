/** Finds the programs that the recorder needs. */
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { Problem } from "./problem.ts";

/** The folders of PATH, and those of system tools, which are often missing from a user's PATH. */
export const searchPath = (): readonly string[] => [
  ...(process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== ""),
  "/usr/sbin",
  "/sbin",
];

/** The path of a program in the first folder that has it. `advice` says how to get the program. */
export function findProgram(name: string, advice: string, folders = searchPath()): string {
  const found = folders.map((folder) => resolve(folder, name)).find(isProgram);
  if (found !== undefined) return found;
  const where = folders.length === 1 ? `in ${JSON.stringify(folders[0])}` : "on PATH";
  throw new Problem(`The program ${name} is not ${where}. ${advice}`);
}

/** The path of a program of util-linux. */
export const systemProgram = (name: string): string =>
  findProgram(name, "The recorder needs Linux and the package util-linux.");

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
