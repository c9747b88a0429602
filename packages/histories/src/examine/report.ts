import type { HistoryEvent, Value } from "@lightcone/simulation";
import type { HistoryFormat, ReadOption } from "../history/reading.ts";
import type { Verdict } from "../linearizability/verdict.ts";
import type { StrongLevel } from "../transactions/levels.ts";
import type { TransactionVerdict } from "../transactions/verdict.ts";
import type { DataType, Level, WorkloadName } from "./options.ts";

/** The result of `examine`, as plain data. `wordsOf` puts it into sentences. */
export type Report = CheckedReport | UnclearReport | UnreadableReport | StoppedReport;

/** The report on a history that was read, recognized and checked. */
export type CheckedReport = {
  readonly kind: "checked";
  readonly file: string;
  readonly source: Source;
  readonly model: DataType | "echo" | "unique-ids" | "kafka";
  /** The property that decides `outcome`, together with the other checks of `workload`. */
  readonly property: "linearizable" | "eventual" | "workload" | Level | StrongLevel;
  readonly outcome: ReportOutcome;
  /** Why the outcome is "unknown" or "empty", or "invalid" without a verdict that shows it; otherwise null. */
  readonly why: string | null;
  /** Whether the check has not finished. The outcome is then "invalid" or "unknown". */
  readonly isPartial: boolean;
  /** Sentences about the recognized data type, the assumptions, and the limits of the verdict. */
  readonly notes: readonly string[];
  /** For a set, queue or counter that is not valid: whether it passes the weaker test that Jepsen usually applies. */
  readonly weaker?: { readonly isPassed: boolean; readonly text: string };
  /** Present with the option `workload`. */
  readonly workload?: WorkloadResults;
  /** An initial value that would remove the violation, but was not assumed because an operation writes it. */
  readonly doubt?: Choice;
  /** The initial values that were inferred from the history. The key is null if the object has no keys. */
  readonly initial: readonly { readonly key: string | null; readonly value: Value }[];
  /** The results by key; null unless the history has several independent keys. */
  readonly keys: KeyResults | null;
  /** The events that `linearizability` refers to. Empty if only `transactions` is set, or while nothing is known. */
  readonly history: readonly HistoryEvent[];
  /** The verdict of `checkLinearizability`, if it ran. */
  readonly linearizability: Verdict | null;
  /** The verdict of `checkTransactions`, if it ran. Among independent keys, it is that of `keys.shown`. */
  readonly transactions: TransactionVerdict | null;
};

/** "valid": the property holds. "invalid": it is violated. "empty": the history has nothing that could violate it. */
export type ReportOutcome = "valid" | "invalid" | "unknown" | "empty";

/** The results of a workload of Maelstrom. The worst check decides the outcome of the report. */
export type WorkloadResults = {
  readonly name: WorkloadName;
  /** The number of requests, and of those that succeeded. */
  readonly requests: number;
  readonly succeeded: number;
  /** The last line of the file that the deciding check cites; null if it cites none. */
  readonly line: number | null;
  /** All lines that it cites, in order, if there are several. */
  readonly lines?: readonly number[];
  readonly checks: readonly WorkloadCheck[];
  /** For a broadcast or a set that converged: the time from the moment a value is known until every read returns it. */
  readonly stableLatencyMs?: { readonly median: number; readonly max: number };
};

/** One promise of a workload, such as "progress". `text` explains the outcome. */
export type WorkloadCheck = {
  readonly name: string;
  readonly outcome: "valid" | "invalid" | "unknown";
  readonly text: string;
  /** Present if the outcome is "unknown" only because these situations never arose, such as "a successful read". */
  readonly untested?: readonly string[];
};

/** How a file was read, and how much it contains. */
export type Source = {
  readonly format: HistoryFormat;
  /** How `:fail` was interpreted; null if the format gives it only one meaning. */
  readonly failMeans: "happened" | "not" | null;
  /** The number of entries that are not operations of clients. */
  readonly skipped: number;
  /** The number of operations that succeeded or have an unknown outcome. */
  readonly operations: number;
  /** The number of operations with an unknown outcome, and of those that failed. */
  readonly indeterminate: number;
  readonly failed: number;
  readonly clients: number;
};

/** The results of independent keys. Keys that are in none of the three groups were not checked. */
export type KeyResults = {
  readonly count: number;
  /** The number of keys without a violation. */
  readonly valid: number;
  readonly invalid: readonly string[];
  readonly unknown: readonly string[];
  /** The key whose evidence the report contains; null if the evidence covers all keys or none. */
  readonly shown: string | null;
};

/** The history was read, but it can be checked only with another option. */
export type UnclearReport = {
  readonly kind: "unclear";
  readonly file: string;
  readonly source: Source;
  /** The line of the operation that `reason` names, if it is known. */
  readonly line: number | null;
  readonly reason: string;
  /** May be empty, if no option helps. */
  readonly choices: readonly Choice[];
};

/** One way to go on: examine the file again with `{ [option]: value }`. */
export type Choice =
  | { readonly option: "model"; readonly value: DataType; readonly meaning: string }
  | { readonly option: "initial"; readonly value: Value; readonly meaning: string }
  | { readonly option: ReadOption; readonly value: string | number | boolean; readonly meaning: string };

/** The file is not a history, or the history does not fit the options. */
export type UnreadableReport = {
  readonly kind: "unreadable";
  readonly file: string;
  readonly line: number | null;
  readonly reason: string;
  /** Options that may make the file readable. */
  readonly choices?: readonly Choice[];
};

/** The host stopped the work before the file was read. Only `stoppedReport` returns it. */
export type StoppedReport = { readonly kind: "stopped"; readonly file: string };

/** How far `examine` has come. It is small, so a host can send it between threads. */
export type ExamineProgress = {
  readonly stage: "reading" | "checking";
  /** One sentence, such as "Checking 4,000 operations: 12 of 40 keys done". */
  readonly status: string;
  readonly keys: KeyResults | null;
};

/** The functions through which a host follows the work. */
export type ExamineHooks = {
  /** Is called very often. A host shows only some of the calls. */
  readonly onProgress?: (progress: ExamineProgress) => void;
  /** Is called a few times: when the check begins, and when it has found a new kind of violation. */
  readonly onPartial?: (report: CheckedReport) => void;
};
