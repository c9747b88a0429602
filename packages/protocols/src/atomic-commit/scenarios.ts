import {
  constant,
  crash,
  crashRecovery,
  links,
  type NodeView,
  partiallySynchronous,
  restart,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Manager } from "./state.ts";
import { paxosCommit } from "./paxos-commit.ts";
import { twoPhaseCommit } from "./two-phase-commit.ts";

export const managers = ["rm1", "rm2", "rm3"];

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
  failures: crashRecovery({ f: 1 }),
  links: links({ latency: constant({ ms: 10 }) }),
});

/** All resource managers are prepared, and none knows the outcome. */
const allArePrepared = (nodes: readonly NodeView<never>[]) =>
  nodes.every(({ state }) => {
    const { role, phase } = state as Manager;
    return role !== "resource manager" || phase === "prepared";
  });

const coordinators = { "two-phase commit": "tm", "Paxos Commit": "a1" };
const protocols = {
  "two-phase commit": { nodes: [...managers, "tm"], protocol: twoPhaseCommit({ patienceMs: 100 }) },
  "Paxos Commit": { nodes: [...managers, "a1", "a2", "a3"], protocol: paxosCommit({ patienceMs: 100 }) },
};

/**
 * The node that collects the votes crashes after all have voted and before it decides. It may restart at `restartsAtMs`.
 *
 * @example
 * coordinatorCrashes("two-phase commit", { untilMs: 400 });
 */
export function coordinatorCrashes(
  name: keyof typeof protocols,
  options: { readonly untilMs?: number; readonly restartsAtMs?: number; readonly seed?: number } = {},
) {
  const {
    untilMs = 1_000,
    restartsAtMs = Infinity,
    seed = 1,
  } = checkedOptions("coordinatorCrashes", options, {
    untilMs: "number",
    restartsAtMs: "number",
    seed: "number",
  });
  const { nodes, protocol } = protocols[name];
  const coordinator = coordinators[name];
  return simulate(protocol as ReturnType<typeof twoPhaseCommit>, {
    nodes,
    model,
    seed,
    faults: [
      crash(coordinator, { when: allArePrepared }),
      ...(restartsAtMs < Infinity ? [restart(coordinator, { atMs: restartsAtMs })] : []),
    ],
    until: { timeMs: untilMs },
  });
}
