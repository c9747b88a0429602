/** Builds and runs SPIN's verifier for `two-phase-commit.pml` (Holzmann, "The SPIN Model Checker", 2003). */
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";

/** The distinct states of a search, and the initial states and all successors, duplicates included. */
export type Counts = { readonly distinct: number; readonly generated: number };

export type Verifier = {
  /** The options of the compiler and of the verifier. */
  readonly setup: string;
  /** Starts the verifier and waits until it has searched every state. */
  search(): Counts;
  /** Starts the verifier, but only lets it print its version. */
  start(): void;
};

/**
 * A full search for violated assertions. `NOCOMP` stores states as they are, which is a tenth faster for so small a
 * state, and the last two options remove code that this model does not need.
 */
const compilerOptions = ["-O3", "-DNOREDUCE", "-DSAFETY", "-DNOCOMP", "-DNOBOUNDCHECK", "-DNOFAIR"];

/** The programs that `buildVerifier` needs and that are not installed. SPIN itself calls gcc to expand macros. */
export const missingPrograms = (): string[] =>
  Object.entries({ spin: "-V", gcc: "--version" })
    .filter(([program, option]) => spawnSync(program, [option]).status !== 0)
    .map(([program]) => program);

/** Compiles the verifier for a number of resource managers in a folder. */
export function buildVerifier(managers: number, folder: string): Verifier {
  const run = (program: string, options: readonly string[]) =>
    execFileSync(program, options, { cwd: folder, encoding: "utf8" });
  const verifier = join(folder, `pan-${managers}`);
  copyFileSync(new URL("two-phase-commit.pml", import.meta.url), join(folder, "model.pml"));
  run("spin", [`-DN=${managers}`, "-a", "model.pml"]);
  run("gcc", [...compilerOptions, "-w", "-o", verifier, "pan.c"]);
  // The model has a little more than 6^N states. Two to four slots for each are fastest, and no path has 100 steps.
  const options = [`-w${Math.ceil(Math.log2(2 * 6 ** managers))}`, "-m100", "-n"];
  return {
    setup: `gcc ${compilerOptions.join(" ")}; pan ${options.join(" ")}`,
    search: () => countsIn(run(verifier, options)),
    start: () => void run(verifier, ["-V"]),
  };
}

function countsIn(report: string): Counts {
  const [distinct, matched] = [/(\S+) states, stored/, /(\S+) states, matched/].map((pattern) =>
    Number(pattern.exec(report)?.[1]),
  ) as [number, number];
  const isComplete = report.includes("errors: 0") && !/too small|not completed/.test(report);
  if (!isComplete || Number.isNaN(distinct + matched))
    throw new Error(`SPIN did not finish its search without errors. It printed:\n${report}`);
  return { distinct, generated: distinct + matched };
}
