/**
 * Random trials of two-phase commit and Paxos Commit: once the faults are over, one transaction ends alike at every
 * node.
 */
import type { NodeView, Protocol } from "@lightcone/simulation";
import type { Declaration } from "../trials/declaration.ts";
import type { Acceptor, Message } from "../../src/atomic-commit/acceptor.ts";
import { paxosCommit, type PaxosCommitOptions } from "../../src/atomic-commit/paxos-commit.ts";
import { progress } from "../../src/atomic-commit/properties.ts";
import type { Manager, Timer as CommonTimer } from "../../src/atomic-commit/state.ts";
import { twoPhaseCommit } from "../../src/atomic-commit/two-phase-commit.ts";

type State = Manager | Acceptor;
type Timer = CommonTimer | "written";

type Drawn = PaxosCommitOptions & {
  readonly protocol: "two-phase commit" | "Paxos Commit";
  /**
   * How often a prepared node asks for the outcome before it gives up. Null if delays are unbounded: then it never
   * gives up.
   */
  readonly inquiries: number | null;
};

const protocols: Readonly<Record<Drawn["protocol"], (options: Drawn) => Protocol<State, Message, Timer>>> = {
  "two-phase commit": ({ votes, patienceMs }) =>
    twoPhaseCommit({ votes, patienceMs }) as unknown as Protocol<State, Message, Timer>,
  "Paxos Commit": ({ protocol: _, inquiries: __, ...options }) => paxosCommit(options),
};

export const trials: Declaration<Drawn, State, Message, Timer> = {
  name: "Atomic commit",
  sizes: [2, 4, 5, 6],
  mayBeDown: (nodes) => nodes, // all of them restart, and the transaction need not end before that
  excludes: {},
  options(draws, { nodes, roundTripMs, calmAtMs, model: { timing } }) {
    const patienceMs = Math.ceil(roundTripMs * draws.whole(4, 20));
    return {
      protocol: draws.oneOf(["two-phase commit", "Paxos Commit"]),
      votes: draws.chance(0.5) ? ["prepared"] : ["prepared", "aborted"],
      patienceMs,
      f: draws.whole(0, Math.floor(nodes.length / 2) - 1),
      isFaster: draws.chance(0.5),
      inquiries: timing.kind === "asynchronous" ? null : Math.ceil((1.2 * calmAtMs) / patienceMs) + 30,
    };
  },
  protocol(options) {
    const { inquiries: most } = options;
    const protocol = protocols[options.protocol](options);
    const isEnding = (nodes: readonly NodeView<State>[]) =>
      nodes.every(({ state }) => state.role !== "resource manager" || state.inquiries < most!);
    const { eventually: _, always, ...others } = protocol; // `eventually` counts from the start, not from the last fault
    return { ...others, always: { ...always, ...(most === null ? {} : { [progress]: isEnding }) } };
  },
  // No client waits for an answer. A run goes on for a tenth of this time after the faults.
  answersWithinMs: (_, { patienceMs }) => 800 * patienceMs,
};

const f = (nodes: number): number => Math.floor(nodes / 2) - 1;

/**
 * Up to F nodes crash for good, and Paxos Commit still ends (Gray & Lamport, TODS 31(1), 2006, abstract). It may take
 * long: if F acceptors are down, a ballot needs every message from and to all others. With F = 2 and links that lose a
 * fifth of the messages, one inquiry in sixteen brings the outcome.
 */
export const lastingTrials: typeof trials = {
  ...trials,
  name: "Paxos Commit, with F crashes,",
  sizes: [4, 6],
  mayBeDown: f,
  excludes: { restarts: "the other trials have them" },
  options(draws, setting) {
    const options = trials.options(draws, setting);
    const inquiries = options.inquiries === null ? null : options.inquiries + 300;
    return { ...options, protocol: "Paxos Commit", f: f(setting.nodes.length), inquiries };
  },
  answersWithinMs: (_, { patienceMs }) => 8_000 * patienceMs,
};
