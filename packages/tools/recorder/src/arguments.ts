/** Reads the command line. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Experiment, faults, readModes } from "./etcd/experiment.ts";
import { type WorkloadName, workloadNames } from "./postgres/record.ts";
import { type Level, levels } from "./postgres/statements.ts";
import { Problem } from "./system/problem.ts";

type Places = { readonly out: string; readonly bin: string | undefined };

/** A checked command. */
export type Command =
  | { readonly name: "help" }
  | ({ readonly name: "etcd"; readonly experiments: readonly Experiment[] } & Places)
  | ({
      readonly name: "postgres";
      readonly workloads: readonly WorkloadName[];
      readonly levels: readonly Level[];
      readonly seed: number;
      readonly count: number;
    } & Places)
  | { readonly name: "compare"; readonly folder: string | undefined; readonly runs: number };

const faultNames = Object.keys(faults) as readonly Experiment["fault"][];

/** The text of `--help`. */
export const help = `Records histories from real databases. The recorder starts its own servers and connects to no others.

npm run -s record -w @lightcone/recorder -- etcd --out FOLDER
  --fault NAMES         ${faultNames.join(", ")} (default: all)
  --reads MODES         ${readModes.join(", ")} (default: both)
  --pre-vote on|off     etcd's --pre-vote (default: on)

npm run -s record -w @lightcone/recorder -- postgres --out FOLDER
  --workload NAMES      ${workloadNames.join(", ")} (default: all)
  --level NAMES         ${levels.join(", ")} (default: all)
  --transactions COUNT  the size of a random workload (default: 120)

Options of both:
  --bin FOLDER          the folder with etcd, or with postgres and initdb (default: search PATH)
  --seed NUMBER         chooses the operations (default: 1)

npm run -s record -w @lightcone/recorder -- compare
  --in FOLDER           recordings of etcd to compare with the simulation (default: the committed ones)
  --runs COUNT          simulated runs for each recording (default: 5)

Separate several names with commas.
`;

const optionsOf = {
  etcd: ["out", "bin", "seed", "fault", "reads", "pre-vote"],
  postgres: ["out", "bin", "seed", "workload", "level", "transactions"],
  compare: ["in", "runs"],
};

/** Checks the arguments. Paths are relative to the folder `from`. */
export function readCommand([first, ...args]: readonly string[], from: string): Command {
  if (first === undefined || [first, ...args].some((word) => ["help", "--help", "-h"].includes(word)))
    return { name: "help" };
  const name = oneOf("The command", first, ["etcd", "postgres", "compare"] as const);
  const given = readOptions(args, optionsOf[name]);
  const path = (option: string) => (given[option] ? resolve(from, given[option]) : undefined);
  const some = <Name extends string>(option: string, names: readonly Name[]) =>
    given[option]?.split(",").map((word) => oneOf(`--${option}`, word.trim(), names)) ?? names;
  const whole = (option: string, standard: number, most: number) => {
    const text = given[option] ?? String(standard);
    if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= most) return Number(text);
    throw new Problem(`--${option} is ${JSON.stringify(text)}: give a whole number from 1 to ${most}.`);
  };

  if (name === "compare") return { name, folder: path("in"), runs: whole("runs", 5, 1_000) };
  const out = path("out");
  const bin = path("bin");
  const seed = whole("seed", 1, 1_000_000_000);
  if (out === undefined) throw new Problem("--out is missing: name a folder for the recordings.");
  if (name === "postgres") {
    const count = whole("transactions", 120, 200_000);
    return {
      name,
      out,
      bin,
      seed,
      count,
      workloads: some("workload", workloadNames),
      levels: some("level", levels),
    };
  }
  const preVote = oneOf("--pre-vote", given["pre-vote"] ?? "on", ["on", "off"]) === "on";
  const experiments = some("fault", faultNames).flatMap((fault) =>
    some("reads", readModes).map((reads) => ({ fault, reads, preVote, seed })),
  );
  return { name, out, bin, experiments };
}

function oneOf<Name extends string>(what: string, word: string, names: readonly Name[]): Name {
  if (names.includes(word as Name)) return word as Name;
  throw new Problem(`${what} is ${JSON.stringify(word)}: choose from ${names.join(", ")}.`);
}

function readOptions(args: string[], names: readonly string[]): Readonly<Record<string, string | undefined>> {
  const options = Object.fromEntries(
    names.map((name) => [name, { type: "string", multiple: true } as const]),
  );
  try {
    const given = Object.entries(parseArgs({ args, options }).values);
    for (const [name, values] of given)
      if (new Set(values).size > 1)
        process.stderr.write(`Warning: --${name} takes one value, so only the last one counts.\n`);
    return Object.fromEntries(given.map(([name, values]) => [name, values?.at(-1)]));
  } catch (error) {
    const known = names.map((name) => `--${name}`).join(", ");
    throw new Problem(`${(error as Error).message.split(/\.\s/)[0]}. The options are ${known}; see --help.`);
  }
}
