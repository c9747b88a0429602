/** The result of an exercise's test as plain data. */
import type { Phrased, Baseline, Probe, TaskRules } from "@lightcone/base";
import type { HandlerError } from "@lightcone/simulation/parts";
import type { Verdict } from "@lightcone/histories";
import type { Coverage, Execution, HistoryEvent } from "@lightcone/simulation";
import type { Prints, Thrown } from "@lightcone/simulation/parts";

/** The evidence that an answer is wrong: data that the page can draw, and a story in words. */
export type Shown = {
  readonly type: "execution" | "exploration" | "history";
  readonly data: unknown;
  /** One line per step; null if the picture is enough. */
  readonly story: string | null;
  /** The number of the run's event at which a service fails. */
  readonly event?: number;
};

/** A failure as pages and reports tell it. Its words may change, and no fingerprint depends on it. */
export type Account = {
  /** One sentence about what went wrong in the shown run or history. */
  readonly headline: string;
  /** The failure in the words of the task, such as a protocol's `explain` gives. Pages show it instead of the headline. */
  readonly explanation?: string;
  /** Present if the headline only names a violated property. Pages word that themselves. */
  readonly violation?: {
    readonly property: string;
    /** For an `eventually` property: its deadline, or null if an exploration found that it never holds. */
    readonly deadlineMs?: number | null;
  };
  /** What to look for: the usual cause of such a failure, or else a short clue. */
  readonly advice?: string;
  /** More sentences about the end of a run in which something did not happen. */
  readonly clues?: string;
  /** The steps by which async services got stuck, one per line. They may lie long before the shown part of the run. @internal */
  readonly story?: readonly string[];
  /** For the check of a scene: its texts as phrases, which a page translates. @internal */
  readonly phrased?: readonly Phrased[];
  /**
   * The number of the run's event at which the scene ends: the violation, the wrong answer, or the `event` given to
   * `fails`. If a refusal arrives after its value was read, it is the refusal. Missing if there is no run.
   */
  readonly event?: number;
  /** Present if the task states this check as a rule. A page then quotes it, and shows the clues unfolded. @internal */
  readonly isRule?: true;
  /** The node that did wrong, if the check names it, or if only one node has made calls with the answer's code. */
  readonly node?: string;
  /** Present if something does not happen. The scene then ends at that event, but does not blame it. */
  readonly isStall?: true;
  /** The run around that event, unless `shows` has it. */
  readonly execution?: Execution;
  /** The history with the wrong answer, unless `shows` has it. */
  readonly checked?: { readonly history: readonly HistoryEvent[]; readonly verdict: Verdict };
};

/** What the runs of a check have tested. */
export type Tested = Pick<Coverage, "faults" | "operations" | "services"> & {
  /** The `eventually` properties that were not decided, the `sometimes` properties that never held, and "linearizability" if nothing was read. */
  readonly undecided: readonly string[];
  /** The other fields in words. */
  readonly says: string;
};

/** The result of one check. */
export type Finding = {
  /**
   * Identifies the check even if its sentence is reworded: the id from the test or, if there is none, the check's
   * position.
   */
  readonly id: string;
  /** A sentence that should be true of the answer. */
  readonly check: string;
  readonly passes: boolean;
  /**
   * A sentence for the reader: what is wrong, or how much was tried without finding a failure. Null if there is nothing
   * to say.
   */
  readonly says: string | null;
  /** For a passed or untested check of a scene: the sentences of `says` that a page translates. @internal */
  readonly phrased?: readonly Phrased[];
  /**
   * The kind of failure without details that differ between answers: the violated property, or the reason that the test
   * gives. Null if the check passes or can fail in one way only.
   */
  readonly reason: string | null;
  /**
   * The reason as a code that does not depend on wording: a property by its position in the protocol, any other reason
   * as it is.
   */
  readonly code: string | null;
  /** The smallest failing execution or history that was found. */
  readonly shows: Shown | null;
  /** Present if the check fails with a run, or with a history that has a wrong answer. */
  readonly account?: Account;
  /** The lines of the answer that made calls in the failing run, each with its first request, how often it made that, and how many others. @internal */
  readonly lines?: readonly {
    readonly line: number;
    readonly request: string;
    readonly count: number;
    readonly others: number;
  }[];
  /** The seed that failed, before shrinking. */
  readonly seed?: number;
  /** The check did not run, because an earlier one failed. It does not count as passed. */
  readonly skipped?: true;
  /** The situation of the check arose in none of its runs, so the check does not pass. */
  readonly untested?: true;
  /** The check of a scene fails in the scene's own run, without a move or an exception. @internal */
  readonly failsWithoutMoves?: true;
  /** Present if the check ran all its seeds without finding a failure. */
  readonly tested?: Tested;
  /** The prints of the failing run, or else those of the check. */
  readonly prints?: Prints;
  readonly thrown?: Thrown;
};

export type Judgment = {
  readonly format: "lightcone-judgment";
  readonly passes: boolean;
  /** In the order of the test. */
  readonly findings: readonly Finding[];
  /**
   * Identifies how the answer fails, from ids and codes. Two answers have the same signature if the same checks fail
   * for the same reasons. Empty if the answer passes.
   */
  readonly signature: string;
  /** A digest of the id, result and code of every check. It does not change when sentences or evidence change. */
  readonly verdict: string;
  /**
   * A digest of all findings with their sentences. The same answer, test and packages have the same fingerprint on
   * every machine.
   */
  readonly fingerprint: string;
  /** Only for the solution of an exercise that names a scene. @internal */
  readonly baseline?: Baseline;
  /** The same, if the scene has scenarios. @internal */
  readonly rules?: TaskRules;
  /** The same: the routes that throw for every request, even before a fault. @internal */
  readonly failingRoutes?: readonly (HandlerError & { readonly route: string })[];
  /** Only for an author's wrong answer: its counterexamples, in the order of the checks. @internal */
  readonly probes?: readonly Probe[];
  /** The same, if its scene is a run of services. Only that can have scenarios. @internal */
  readonly isOfServices?: true;
};
