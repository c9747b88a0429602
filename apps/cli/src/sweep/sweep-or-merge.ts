import type { MergeCommand } from "../commands/merge.ts";
import type { SweepCommand } from "../commands/sweep.ts";
import { SweepError } from "./sweep-error.ts";

/** Runs `sweep` or `merge`. The exit status is 0, or 1 if a whole sweep has violations, or 2 if there is no result. */
export async function sweepOrMerge(
  command: SweepCommand | MergeCommand,
  cwd: string,
  write: (text: string) => void,
): Promise<number> {
  // Names come from files, so they may contain control characters.
  const print = (text: string) => write(text.replace(/(?!\n)\p{Cc}/gu, "?"));
  try {
    if (command.name === "merge")
      return await (await import("./merge-command.ts")).runMerge(command, cwd, print);
    return await (await import("./sweep-command.ts")).runSweep(command, cwd, print);
  } catch (error) {
    if (!(error instanceof SweepError)) throw error;
    print(`✗ ${error.message}\n`);
    return 2;
  }
}
