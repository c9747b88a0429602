/** What the opponent learns from the solution of an exercise, and what it is told about each answer. It is plain data. */
import type { Phrase } from "./phrases.ts";

/** What a task shows of its scene. */
export type TaskRules = {
  /** One entry for each item of a list; none without scenarios. A text is the author's. */
  readonly limits: readonly (readonly (string | Phrase)[])[];
  readonly checks: readonly string[];
};

/** How the solution fares. The opponent demands no more of another answer. */
export type Baseline = {
  /** The protocol's properties that it violates. */
  readonly violates: readonly string[];
  /** The ids of the checks and the names of the properties that only long delays break. */
  readonly breaksUnderLongDelays: readonly string[];
  /** The longest delay of a menu that it has faced. A longer one counts as a long delay. */
  readonly usualDelayMs: number;
  /** The longest of the long delays under which it could be judged. A longer one counts for nothing. */
  readonly longestDelayMs: number;
  /** How many scenarios of each generator it has faced. Every answer faces at least as many. */
  readonly scenarios?: Readonly<Record<string, number>> | undefined;
};

/** The counterexample of a wrong answer. Another answer with the same mistake fails it too. Pages publish it, so it quotes no answer. */
export type Probe = {
  /** The id of the check that has generated it. The probes of a scene have none, because all its checks judge them. */
  readonly check?: string | undefined;
  /** Only the search that has found it can read this. */
  readonly data: unknown;
};

export type OpponentSettings = {
  readonly baseline?: Baseline | undefined;
  /** Whether the answer is the solution, whose judgment then has the baseline. */
  readonly isSolution?: boolean | undefined;
  /** The share of the usual budget. Default 1. */
  readonly effort?: number | undefined;
  /** Whether the judgment lists its counterexamples as probes. */
  readonly listsProbes?: boolean | undefined;
  /** If they are given, nothing is searched. The judgment then has one finding for each of them, and is not a verdict. */
  readonly probes?: readonly Probe[] | undefined;
};
