/** Compares recordings of the real etcd with simulated runs of the same experiments. */
import { casRegister, checkLinearizability } from "@lightcone/histories";
import type { HistoryEvent } from "@lightcone/simulation";
import { type Call, faults, memberOf, members, readModes, schedule } from "../etcd/experiment.ts";
import type { EtcdNotes } from "../etcd/record.ts";
import { readRecordings, type Recording } from "../recording.ts";
import { Problem } from "../system/problem.ts";
import { measure, type Measures, phases } from "./measures.ts";
import { simulateExperiment, type Trial } from "./simulated.ts";

/** Whether the comparison can use these notes. */
export function isEtcdNotes(notes: unknown): notes is EtcdNotes {
  const { experiment, observed } = (notes ?? {}) as Partial<EtcdNotes>;
  if (!experiment || !observed?.leaders?.strike) return false;
  const { strikeMs, healMs, endMs } = observed;
  return (
    Object.hasOwn(faults, experiment.fault) &&
    readModes.includes(experiment.reads) &&
    typeof experiment.preVote === "boolean" &&
    [experiment.seed, strikeMs, healMs].every(Number.isSafeInteger) &&
    strikeMs > 0 &&
    healMs > strikeMs &&
    healMs < endMs &&
    endMs === schedule.endMs &&
    members.includes(observed.leaders.strike.leader)
  );
}

/** The real run of a recording. */
export const realTrial = ({ history, notes }: Recording<EtcdNotes>): Trial => ({
  history,
  observed: notes.observed,
});

/** The simulated run with this number, of a recording's experiment. */
export const simulatedTrial = ({ notes }: Recording<EtcdNotes>, number: number): Trial =>
  simulateExperiment(notes.experiment, notes.observed, number);

/** One table for each recording of the folder. */
export function* compareFolder(folder: string, runs: number): Generator<string> {
  for (const recording of readRecordings(folder, isEtcdNotes)) {
    if (!recording.history.every(isOfExperiment))
      throw new Problem(
        `The history ${JSON.stringify(recording.name)} has other clients or operations than the recorder's. Record it again.`,
      );
    const simulated = Array.from({ length: runs }, (_, i) => simulatedTrial(recording, i + 1));
    yield tableOf(recording.name, realTrial(recording), simulated);
  }
}

const isOfExperiment = ({ client, operation }: HistoryEvent): boolean =>
  members.includes(memberOf(client)) &&
  ["read", "write", "cas"].includes((operation as Call | null)?.f ?? "");

/** The figures of the real run beside the range of the simulated ones. A mark shows what only one side saw. */
export function tableOf(title: string, real: Trial, simulated: readonly Trial[]): string {
  const own = measure(real);
  const others = simulated.map(measure);
  const names = [...new Set([own, ...others].flatMap((measures) => [...measures.keys()]))].sort();
  const rows = phases.flatMap((phase) =>
    names
      .filter((name) => name.startsWith(phase))
      .map((name) => {
        const occurs = (measures: Measures) => typeof measures.get(name) === "number";
        const differs = others.every((measures) => occurs(measures) !== occurs(own));
        return [name, rangeOf(name, [own]), rangeOf(name, others), differs ? "differs" : ""];
      }),
  );
  const verdicts = (trials: readonly Trial[]) => [...new Set(trials.map(verdictOf))].sort().join(" or ");
  const table = [
    [title, "real", "simulated", ""],
    ...rows,
    ["linearizable", verdicts([real]), verdicts(simulated), ""],
  ];
  const widths = [0, 1, 2].map((column) => Math.max(...table.map((row) => row[column]!.length)));
  const lines = table.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  "));
  return lines.map((line) => `${line.replace(/\p{Cc}/gu, "?").trimEnd()}\n`).join("");
}

const verdictOf = ({ history }: Trial): string =>
  ({ ok: "yes", illegal: "no", unknown: "unknown" })[checkLinearizability(casRegister, history).kind];

function rangeOf(name: string, runs: readonly Measures[]): string {
  const values = runs.map((measures) => (measures.has(name) ? (measures.get(name) ?? Infinity) : 0));
  const ends = new Set([Math.min(...values), Math.max(...values)]);
  return [...ends].map((value) => (value === Infinity ? "never" : value)).join(" to ");
}
