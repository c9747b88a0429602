import { command, noMore } from "../command.ts";
import { parseOptions, text } from "../parse-options.ts";
import type { Part } from "../sweep/seeds.ts";

export type SweepCommand = {
  readonly name: "sweep";
  readonly module: string;
  /** The name of the module's function. */
  readonly exported: string;
  /** The first seed and the number of seeds; null for those of the module. */
  readonly from: number | null;
  readonly count: number | null;
  /** Null for the whole sweep. */
  readonly part: Part | null;
  /** The number of threads; null for one on each core. */
  readonly workers: number | null;
  /** The file for the summary, or the folder for a part; null for a name after the module. */
  readonly out: string | null;
};

/** Kubernetes and Slurm allow fewer tasks than this, unless an administrator raises their limits. */
export const mostParts = 1_000_000;

const options = {
  part: text(
    "NUMBER/TOTAL",
    "runs one part. With auto/TOTAL, the number comes from a Slurm job array or a Kubernetes indexed job",
  ),
  from: text(
    "SEED",
    `the first seed of the whole sweep. By default, the module's export "seeds" has it, or it is 1`,
  ),
  count: text("NUMBER", "the number of seeds of the whole sweep. By default, the same export has it"),
  export: text("NAME", "the module's function, if it is not the default export"),
  workers: text("NUMBER", "the number of threads (default SLURM_CPUS_PER_TASK, or the number of cores)"),
  out: text(
    "PATH",
    "the file for the summary (default NAME.summary.json), or the folder for a part (NAME.parts)",
  ),
};

export const sweep = command({
  name: "sweep",
  about:
    "Large sweeps. MODULE exports a function from a range of seeds to their summary. Its parts can run on many machines.",
  usage: {
    "sweep MODULE": "runs all seeds on all cores, and writes their summary",
    "sweep MODULE --part 3/100": "runs the third of 100 parts, and writes it into a folder",
  },
  options,
  notes:
    "The exit status is 1 if a run violates a property, and 2 if there is no result, or if the sweep is untested, for example because a fault never struck. A finished part always has status 0.",
  parse: (args) => parseOptions(args, options),
  read({ positionals: [module, ...more], values }): SweepCommand {
    if (!module) throw new Error("The module is missing: write sweep MODULE.");
    noMore(more, ": the command sweeps one module.");
    if (values.out === "") throw new Error("The name is missing after --out.");
    const [threads, source] =
      values.workers === undefined
        ? [process.env["SLURM_CPUS_PER_TASK"] || undefined, "SLURM_CPUS_PER_TASK"]
        : [values.workers, "--workers"];
    return {
      name: "sweep",
      module,
      exported: values.export ?? "default",
      from: values.from === undefined ? null : wholeNumber(values.from, "--from", 0),
      count: values.count === undefined ? null : wholeNumber(values.count, "--count", 1),
      part: values.part === undefined ? null : readPart(values.part),
      workers: threads === undefined ? null : wholeNumber(threads, source, 1),
      out: values.out ?? null,
    };
  },
  run: async (request, { cwd, print }) =>
    (await import("../sweep/sweep-or-merge.ts")).sweepOrMerge(request, cwd, print),
});

function wholeNumber(given: string, source: string, least: number) {
  const number = /^\d+(_\d+)*$/.test(given) ? Number(given.replaceAll("_", "")) : NaN;
  if (Number.isSafeInteger(number) && number >= least) return number;
  throw new Error(`${source} is "${given}": give a whole number in digits, ${least} or more.`);
}

/** The total is always an argument. Slurm's own count of tasks is smaller in an array that repeats only the failed parts. */
function readPart(given: string) {
  const [, first, second] = /^(\d+|auto)\/(\d+)$/.exec(given) ?? [];
  if (first === undefined)
    throw new Error(`--part is "${given}": write --part 3/100, or --part auto/100 in a batch job.`);
  const total = Number(second);
  if (total < 1 || total > mostParts)
    throw new Error(`--part is "${given}": a sweep has from 1 to ${mostParts} parts.`);
  const { number, source, advice } =
    first === "auto"
      ? partOfJob(total)
      : { number: Number(first), source: `--part is "${given}"`, advice: "give one of these numbers" };
  if (number >= 1 && number <= total) return { number, total };
  throw new Error(`${source}, but the parts are numbered from 1 to ${total}: ${advice}.`);
}

function partOfJob(total: number) {
  const systems = [
    { variable: "SLURM_ARRAY_TASK_ID", first: 1, advice: `submit the job with --array=1-${total}` },
    { variable: "JOB_COMPLETION_INDEX", first: 0, advice: `give the job "completions: ${total}"` },
  ];
  const [system, other] = systems.filter(({ variable }) => process.env[variable]);
  if (system === undefined || other !== undefined)
    throw new Error(
      `--part auto needs either SLURM_ARRAY_TASK_ID or JOB_COMPLETION_INDEX, but ${system ? "both are" : "neither is"} set: give the number, as in --part 1/${total}.`,
    );
  const { variable, first, advice } = system;
  const index = wholeNumber(process.env[variable] ?? "", variable, 0);
  const number = index - first + 1;
  return { number, source: `${variable} is ${index}, which means part ${number}`, advice };
}
