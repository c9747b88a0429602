/** The output of `check-history --json`. `Entry` describes its reports. Within a version, fields are only added. */
import type { Value } from "@lightcone/simulation";
import type { TransactionVerdict } from "../transactions/verdict.ts";
import { escaped, invisible } from "./phrases.ts";
import type { CheckedReport, Choice, Report, ReportOutcome, Source } from "./report.ts";
import { wordsOf } from "./words.ts";
import { isUntested } from "./workloads/check.ts";

/**
 * A report without its history, as `check-history --json` prints it. Every entry has all fields. Those that do not
 * apply are null or empty.
 */
export type Entry = {
  readonly file: string;
  /** "empty" means that the history tests nothing, and "stopped" that the check was stopped before the file was read. */
  readonly outcome: ReportOutcome | "unclear" | "unreadable" | "stopped";
  /** Whether the check was stopped before its end. */
  readonly partial: boolean;
  /** The verdict and its explanation, or why there is none. */
  readonly message: string;
  /** The line of the file that `message` is about. */
  readonly line: number | null;
  /** The ways to go on, if an option would give a verdict or change it. */
  readonly choices: readonly Choice[];
  /** How the file was read, and how much it contains. */
  readonly source: Source | null;
  /** The data type. */
  readonly model: CheckedReport["model"] | null;
  /** The property or isolation level that decided the outcome. */
  readonly property: CheckedReport["property"] | null;
  /** Sentences about what was recognized and assumed. */
  readonly notes: readonly string[];
  /** The initial values that were inferred from the history. */
  readonly initial: CheckedReport["initial"];
  /** The results by key, if the history has several independent keys. */
  readonly keys: CheckedReport["keys"];
  /** The result of the weaker test of a set, counter or queue. */
  readonly weaker: NonNullable<CheckedReport["weaker"]> | null;
  /** With the option `workload`: the result of each promise. */
  readonly workload: NonNullable<CheckedReport["workload"]> | null;
  /** The operation that no linearization can place. `event` is the index of its response. */
  readonly violation: {
    readonly key: string | null;
    readonly client: string;
    readonly operation: Value;
    readonly result: Value;
    readonly event: number;
    readonly why: string;
  } | null;
  /** For transactions: the finding for each level. Among independent keys, it is that of `keys.shown`. */
  readonly levels: TransactionVerdict["levels"] | null;
  /** For transactions: one example of each anomaly. */
  readonly anomalies: TransactionVerdict["anomalies"];
};

/** The results of one call of `check-history`. */
export type Run = {
  readonly entries: readonly Entry[];
  /** The files and folders that are not histories. */
  readonly skipped?: readonly string[];
  /** The files that the command did not reach before it was stopped. */
  readonly unchecked?: readonly string[];
  /** A problem of the command itself, such as an output file that cannot be written. */
  readonly error?: string | null;
  /** The exit status for the signal that stopped the command. */
  readonly interruption?: number | null;
  /** If the entries are runs of one test: the situations that arose in none of them. Only these count as untested. */
  readonly untested?: readonly string[];
};

/** The entry of a report in the output of `--json`. */
export function entryOf(report: Report): Entry {
  const { verdict, details } = wordsOf(report);
  const checked = report.kind === "checked" ? report : null;
  const evidence = checked?.linearizability?.kind === "illegal" ? checked.linearizability.evidence : null;
  return {
    file: report.file,
    outcome: report.kind === "checked" ? report.outcome : report.kind,
    partial: checked?.isPartial ?? report.kind === "stopped",
    message: [verdict, ...details].join(" "),
    line: "line" in report ? report.line : null,
    choices: "choices" in report ? (report.choices ?? []) : checked?.doubt ? [checked.doubt] : [],
    source: "source" in report ? report.source : null,
    model: checked?.model ?? null,
    property: checked?.property ?? null,
    notes: checked?.notes ?? [],
    initial: checked?.initial ?? [],
    keys: checked?.keys ?? null,
    weaker: checked?.weaker ?? null,
    workload: checked?.workload ?? null,
    violation: evidence && {
      key: evidence.part,
      client: evidence.blocking.client,
      operation: evidence.blocking.operation,
      result: evidence.blocking.result,
      event: evidence.prefix.events,
      why: evidence.why,
    },
    levels: checked?.transactions?.levels ?? null,
    anomalies: checked?.transactions?.anomalies ?? [],
  };
}

/** The exit status: 0 if all histories are valid, 1 if one is invalid, that of the signal after one, and otherwise 2. */
export function statusOf({ entries, error = null, interruption = null, untested }: Run): number {
  if (interruption !== null) return interruption;
  if (entries.some(({ outcome }) => outcome === "invalid")) return 1;
  const passes = ({ outcome, workload }: Entry) =>
    outcome === "valid" || (untested?.length === 0 && workload !== null && isUntested(workload));
  return error === null && entries.length > 0 && entries.every(passes) ? 0 : 2;
}

/** The text that `--json` prints. */
export function jsonOf(run: Run): string {
  const { entries: reports, skipped = [], unchecked = [], error = null, interruption = null } = run;
  const results = {
    status: statusOf(run),
    interrupted: interruption !== null,
    error,
    reports,
    skipped,
    unchecked,
    untested: run.untested,
  };
  const text = JSON.stringify({ format: "lightcone-check", version: 1, ...results }, null, 2);
  return `${text.replace(invisible, (character) => (character === "\n" ? character : escaped(character)))}\n`;
}
