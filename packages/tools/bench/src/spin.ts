/** Builds and runs a verifier with SPIN (Holzmann, "The SPIN Model Checker", 2003). */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import type { Contestant } from "./workload.ts";

/**
 * A full search for violated assertions. `NOCOMP` stores states as they are, which is faster for small states, and the
 * last two options remove code that our model does not need.
 */
const compilerOptions = ["-O3", "-DNOREDUCE", "-DSAFETY", "-DNOCOMP", "-DNOBOUNDCHECK", "-DNOFAIR"];

export const missingPrograms = (): string[] =>
  Object.entries({ spin: "-V", gcc: "--version" })
    .filter(([program, option]) => spawnSync(program, [option]).status !== 0)
    .map(([program]) => program);

/** Searches a Promela model. The cost is that of the verifier's process, without compiling. */
export const spin =
  (name: string, model: string, options: readonly string[]): Contestant =>
  () => {
    if (!existsSync(name)) {
      writeFileSync("model.pml", model);
      execFileSync("spin", ["-a", "model.pml"]);
      execFileSync("gcc", [...compilerOptions, "-w", "-o", name, "pan.c"]);
    }
    return (report) => {
      const printed = execFileSync("sh", ["-c", '"$@" && times', "sh", `./${name}`, ...options], {
        encoding: "utf8",
        env: { ...process.env, LC_ALL: "C" },
      });
      if (!printed.includes("errors: 0") || /too small|not completed/.test(printed))
        throw new Error(`SPIN did not finish its search without errors. It printed:\n${printed}`);
      const figure = (label: string) => Number(new RegExp(`(\\S+)\\s+${label}`).exec(printed)?.[1]);
      const times = [...printed.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2); // user and system time of the shell's children
      report({
        cpuSeconds: times.reduce(
          (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
          0,
        ),
        megabytes: figure("(?:total actual )?memory usage"),
      });
      const states = figure("states, stored");
      return { states, generated: states + figure("states, matched"), verdict: "ok" };
    };
  };
