/**
 * The settings of the matrix: which messages or nodes may be late, and how nodes may fail. They are the columns and
 * rows of Table I in Dwork, Lynch & Stockmeyer, "Consensus in the presence of partial synchrony", JACM 35(2), 1988.
 */
import {
  asynchronous,
  authenticatedByzantine,
  byzantine,
  crashStop,
  type Failures as FailureModel,
  links,
  type NodeId,
  omission,
  partiallySynchronous,
  perfectClocks,
  synchronous,
  type SystemModel,
  systemModel,
  type Timing as TimingModel,
} from "@lightcone/simulation";

export const timings = [
  "synchronous",
  "late messages",
  "late messages, slow nodes",
  "slow nodes",
  "asynchronous",
] as const;
export type Timing = (typeof timings)[number];

export const failures = ["crash", "omission", "signed lies", "lies"] as const;
export type Failures = (typeof failures)[number];

export type Setting = { readonly timing: Timing; readonly failures: Failures };

/** The cluster size and the fault limit. */
export type Size = { readonly nodes: number; readonly faulty: number };

/** The bound on the delay of a message, if there is one. */
export const deltaMs = 20;
/** The time after which bounds hold, if they do not hold from the start. */
export const gstMs = 1_200;

const timingModels: Readonly<Record<Timing, TimingModel>> = {
  synchronous: synchronous({ deltaMs }),
  "late messages": partiallySynchronous({ gstMs, deltaMs, of: "messages" }),
  "late messages, slow nodes": partiallySynchronous({ gstMs, deltaMs }),
  "slow nodes": partiallySynchronous({ gstMs, deltaMs, of: "nodes" }),
  asynchronous: asynchronous({ medianMs: deltaMs }),
};

const failureModels: Readonly<Record<Failures, (bound: { f: number }) => FailureModel>> = {
  crash: crashStop,
  omission,
  "signed lies": authenticatedByzantine,
  lies: byzantine,
};

/** The kernel's model for a setting in which at most `f` nodes fail. */
export const modelOf = ({ timing, failures }: Setting, f: number, fifo = false): SystemModel =>
  systemModel({
    timing: timingModels[timing],
    failures: failureModels[failures]({ f }),
    links: links({ fifo }),
    clocks: perfectClocks,
  });

export const isByzantine = ({ failures }: Pick<Setting, "failures">): boolean =>
  failures === "signed lies" || failures === "lies";

export const clusterOf = ({ nodes }: Size): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => String.fromCharCode(65 + i));
