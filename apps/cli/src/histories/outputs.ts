import { type BigIntStats, constants, fstatSync } from "node:fs";
import { access, stat } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import type { HistoryCommand } from "../commands/check-history.ts";
import { explain } from "./input.ts";

/**
 * Why the files of `--svg` and `--html` cannot be written; null if nothing is known against it. `inputs` are paths,
 * and null stands for the standard input.
 */
export async function outputProblem(
  { svg, html }: HistoryCommand,
  cwd: string,
  inputs: readonly (string | null)[],
): Promise<string | null> {
  if (svg !== null && html !== null && resolve(cwd, svg) === resolve(cwd, html))
    return `--svg and --html both name ${svg}: give each of them a file of its own.`;
  for (const [option, name] of Object.entries({ svg, html })) {
    const why =
      name === null ? null : await whyNotWritable(resolve(cwd, name), inputs, "it is a history to check");
    if (why !== null) return `--${option} cannot write ${name}: ${why}. Choose another file.`;
  }
  return null;
}

/** Why a file cannot be written; `ifInput` if it is one of the inputs. */
export async function whyNotWritable(
  path: string,
  inputs: readonly (string | null)[],
  ifInput: string,
): Promise<string | null> {
  const existing = await statsOf(path);
  const folder = await statsOf(dirname(path));
  if (existing?.isDirectory()) return "it is a folder";
  if (!folder?.isDirectory()) return "its folder does not exist";
  if (existing !== null)
    for (const input of inputs) {
      const other = input === null ? fstatSync(0, { bigint: true }) : await statsOf(input);
      // The identity of the file also reveals links and other spellings of its name.
      if (other?.dev === existing.dev && other.ino === existing.ino) return ifInput;
    }
  return access(existing === null ? dirname(path) : path, constants.W_OK).then(() => null, explain);
}

const statsOf = (path: string): Promise<BigIntStats | null> => stat(path, { bigint: true }).catch(() => null);
