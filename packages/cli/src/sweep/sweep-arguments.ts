/** Reads the arguments of `sweep` and `merge`. */
import type { MergeCommand, SweepCommand } from "../commands.ts";
import { parseOptions } from "../parse-options.ts";

type Environment = Readonly<Record<string, string | undefined>>;

const text = { type: "string" } as const;
const options = { part: text, from: text, count: text, export: text, workers: text, out: text };

/** Kubernetes and Slurm allow fewer tasks than this, unless an administrator raises their limits. */
export const mostParts = 1_000_000;

/** A string is an error message. */
export function readSweep(args: readonly string[], env: Environment): SweepCommand | string {
  try {
    const { positionals, values } = parseOptions(args, options);
    const [module, ...more] = positionals;
    if (!module) return "The module is missing: write sweep MODULE.";
    if (more.length > 0) return `Unexpected argument "${more.join(" ")}": the command sweeps one module.`;
    if (values.out === "") return "The name is missing after --out.";
    const [threads, source] =
      values.workers === undefined
        ? [env["SLURM_CPUS_PER_TASK"] || undefined, "SLURM_CPUS_PER_TASK"]
        : [values.workers, "--workers"];
    return {
      name: "sweep",
      module,
      exported: values.export ?? "default",
      from: values.from === undefined ? null : wholeNumber(values.from, "--from", 0),
      count: values.count === undefined ? null : wholeNumber(values.count, "--count", 1),
      part: values.part === undefined ? null : readPart(values.part, env),
      workers: threads === undefined ? null : wholeNumber(threads, source, 1),
      out: values.out ?? null,
    };
  } catch (error) {
    return (error as Error).message;
  }
}

/** A string is an error message. */
export function readMerge(args: readonly string[]): MergeCommand | string {
  try {
    const { positionals, values } = parseOptions(args, { out: text });
    if (positionals.length === 0) return "The parts are missing: write merge FOLDER or merge FILE FILE.";
    if (values.out === "") return "The name is missing after --out.";
    return { name: "merge", paths: positionals, out: values.out ?? null };
  } catch (error) {
    return (error as Error).message;
  }
}

function wholeNumber(given: string, source: string, least: number) {
  const number = /^\d+(_\d+)*$/.test(given) ? Number(given.replaceAll("_", "")) : NaN;
  if (Number.isSafeInteger(number) && number >= least) return number;
  throw new Error(`${source} is "${given}": give a whole number in digits, ${least} or more.`);
}

/** The total is always an argument. Slurm's own count of tasks is smaller in an array that repeats only the failed parts. */
function readPart(given: string, env: Environment) {
  const [, first, second] = /^(\d+|auto)\/(\d+)$/.exec(given) ?? [];
  if (first === undefined)
    throw new Error(`--part is "${given}": write --part 3/100, or --part auto/100 in a batch job.`);
  const total = Number(second);
  if (total < 1 || total > mostParts)
    throw new Error(`--part is "${given}": a sweep has from 1 to ${mostParts} parts.`);
  const { number, source, advice } =
    first === "auto"
      ? partOfJob(total, env)
      : { number: Number(first), source: `--part is "${given}"`, advice: "give one of these numbers" };
  if (number >= 1 && number <= total) return { number, total };
  throw new Error(`${source}, but the parts are numbered from 1 to ${total}: ${advice}.`);
}

function partOfJob(total: number, env: Environment) {
  const systems = [
    { variable: "SLURM_ARRAY_TASK_ID", first: 1, advice: `submit the job with --array=1-${total}` },
    { variable: "JOB_COMPLETION_INDEX", first: 0, advice: `give the job "completions: ${total}"` },
  ];
  const [system, other] = systems.filter(({ variable }) => env[variable]);
  if (system === undefined || other !== undefined)
    throw new Error(
      `--part auto needs either SLURM_ARRAY_TASK_ID or JOB_COMPLETION_INDEX, but ${system ? "both are" : "neither is"} set: give the number, as in --part 1/${total}.`,
    );
  const { variable, first, advice } = system;
  const index = wholeNumber(env[variable] ?? "", variable, 0);
  const number = index - first + 1;
  return { number, source: `${variable} is ${index}, which means part ${number}`, advice };
}
