/**
 * Reads at a deposed leader. One server is cut off, the others elect a new leader and continue to write, and a client continues
 * to ask the one that is cut off. Reads that bypass the log: Ongaro's thesis (2014), §6.4.
 */
import {
  closedLoop,
  constant,
  drifting,
  links,
  partiallySynchronous,
  partition,
  simulate,
  skew,
  systemModel,
} from "@lightcone/simulation";
import { mutants } from "../../src/raft/mutants.ts";
import { raft, standardRules } from "../../src/raft/raft.ts";

const workload = closedLoop({
  clients: 2,
  operations: 30,
  think: { afterMs: 15 },
  timeoutMs: 200,
  retries: 3,
  mix: [
    {
      operation: (n: number, client: string) =>
        client === "c1" ? { f: "read" } : { f: "write", value: `${client} ${n}` },
    },
  ],
});

/** Clocks run at most a tenth fast or slow. Leases allow for that, but not for a jump. */
const rho = 0.1;

export type Reads = "leader alone" | "ReadIndex" | "lease";

/** The clients' history. `jumpMs` is how far the clock of the server that is cut off jumps back at that moment. */
export function askTheDeposed(reads: Reads, jumpMs: number, seed: number) {
  const { rules } = mutants["a leader reads without asking whether it still is one"]!;
  const protocol = raft(
    { checkQuorum: true, electionMs: [150, 250], reads: reads === "lease" ? "lease" : "readIndex", rho },
    reads === "leader alone" ? rules : standardRules,
  );
  const model = systemModel({
    timing: partiallySynchronous({ gstMs: 10_000, deltaMs: 2 }),
    links: links({ latency: constant({ ms: 1 }) }),
    clocks: drifting({ rho }),
  });
  const cutOff = partition({ groups: [["A"], ["B", "C"]] }, { atMs: 400 });
  const faults =
    jumpMs > 0 ? [cutOff, skew("A", { atMs: 399, byMs: -jumpMs, outsideModel: true })] : [cutOff];
  return simulate(protocol, { nodes: 3, model, workload, faults, seed, until: { timeMs: 750 }, trace: false })
    .history;
}
