/** The sentences of a report, which the command line and the page share. Control characters in them are spelled out. */
import { counted, groupDigits, listed } from "@lightcone/base";
import type { Value } from "@lightcone/simulation";
import { wrongAnswerWords } from "../explanation/words.ts";
import type { Placement } from "../linearizability/search.ts";
import { keyOf } from "../specifications/by-name.ts";
import { brief, describeCall } from "../specifications/specification.ts";
import { levelName } from "../transactions/levels.ts";
import type { TransactionAnomaly } from "../transactions/verdict.ts";
import { anomalyLines, verdictSummary } from "../transactions/words.ts";
import { initialPhrase } from "./assumptions.ts";
import { isTransactional, type Level, levelNames } from "./options.ts";
import { flagOf, objectOf, printable, some } from "./phrases.ts";
import type { CheckedReport, Choice, Report, Source } from "./report.ts";
import { fieldOf } from "./task.ts";
import { isUntested } from "./workloads/check.ts";

/** ✓ holds, ✗ is violated, ? has no verdict, and ! cannot be checked. */
export type Mark = "✓" | "✗" | "?" | "!";

/** A report in plain text, piece by piece. */
export type ReportWords = {
  readonly mark: Mark;
  /** The file and what it contains. Without a verdict, only the file and the line. */
  readonly headline: string;
  /** The verdict, or why there is none. */
  readonly verdict: string;
  /** The sentences that explain the verdict. */
  readonly details: readonly string[];
  readonly levels: readonly {
    readonly level: Level;
    readonly name: string;
    readonly mark: Mark;
    readonly text: string;
  }[];
  readonly anomalies: readonly { readonly title: string; readonly lines: readonly string[] }[];
  readonly order: OrderWords | null;
  readonly notes: readonly string[];
  /** One line for each way to go on, beginning with its option. */
  readonly choices: readonly string[];
};

/** An order of operations that explains a history or its beginning. `omitted` steps come before or after these. */
export type OrderWords = {
  readonly title: string;
  readonly steps: readonly {
    readonly number: number;
    readonly client: string;
    readonly call: string;
    readonly state: string;
  }[];
  readonly omitted: number;
};

/** The most steps of an order and the most lines of an anomaly. */
const mostSteps = 40;
const mostLines = 60;

const marks = { valid: "✓", holds: "✓", invalid: "✗", violated: "✗", unknown: "?", empty: "?" } as const;

/**
 * Puts a report into words.
 *
 * @example
 * const _echoed = `{:process 0, :type :invoke, :f :echo, :value "hello"}
 * {:process 0, :type :ok, :f :echo, :value {:echo "bye"}}`;
 * wordsOf(examine(_echoed, { file: "history.edn", workload: "echo" })).details;
 */
export function wordsOf(report: Report): ReportWords {
  const nothing = { details: [], levels: [], anomalies: [], order: null, notes: [], choices: [] };
  if (report.kind === "stopped") {
    const verdict = "The check was stopped before the file was read.";
    return { ...nothing, mark: "?", headline: printable(report.file), verdict };
  }
  if (report.kind !== "checked") {
    const { file, line, reason, choices = [] } = report;
    const headline = printable(line === null ? file : `${file}:${line}`);
    return { ...nothing, mark: "!", headline, verdict: printable(reason), choices: choices.map(choiceLine) };
  }
  const { outcome, transactions, notes } = report;
  return {
    mark: marks[outcome],
    headline: printable(`${report.file}: ${sizeOf(report, true)} (${howRead(report.source)})`),
    verdict: printable(verdictOf(report)),
    details: detailsOf(report)
      .map((text) => inPlainWords(report, text))
      .map((line) => printable(line)),
    levels: levelsOf(report),
    anomalies: transactions?.anomalies.map(anomalyWords) ?? [],
    order: orderOf(report),
    notes: notes.map((note) => printable(note)),
    choices: [],
  };
}

/** The function that names the key of an operation in a picture; undefined if the history has no keys. */
export const partOfReport = (report: CheckedReport): ((operation: Value) => string) | undefined =>
  report.history.some((event) => fieldOf(event, "key") !== undefined) ? keyOf : undefined;

const choiceLine = (choice: Choice): string => printable(`${flagOf(choice)}  ${choice.meaning}`.trimEnd());

/** "4 operations by 2 clients on a register". */
export function sizeOf({ source, model }: CheckedReport, withClients: boolean): string {
  const noun = isTransactional(model) && model !== "whole-set" ? "transaction" : "operation";
  const by = withClients ? ` by ${counted(source.clients, "client")}` : "";
  const on = source.operations + source.failed === 0 ? "" : ` on ${objectOf(model)}`;
  const isAllFailed = source.operations === 0 && source.failed > 0;
  return `${isAllFailed ? counted(source.failed, `failed ${noun}`) : counted(source.operations, noun)}${by}${on}`;
}

const formats: Readonly<Record<Source["format"], string>> = {
  lightcone: "our own JSON",
  edn: "EDN",
  log: "log lines",
  txt: "Jepsen's history.txt",
  json: "JSON",
  csv: "CSV",
  polysi: "PolySI's text",
};

function howRead({ format, failMeans, skipped, operations, indeterminate, failed }: Source): string {
  const meaning = failMeans === "not" ? "that the operation did not happen" : "that it may have happened";
  const hasKeywords = format !== "json" && format !== "csv";
  return [
    formats[format],
    ...(failMeans === null ? [] : [`${hasKeywords ? ":fail" : "a failure"} means ${meaning}`]),
    ...(indeterminate === 0 ? [] : [`${groupDigits(indeterminate)} with an unknown outcome`]),
    ...(failed === 0 || operations === 0 ? [] : [`${groupDigits(failed)} more failed`]),
    ...(skipped === 0 ? [] : [`${counted(skipped, "entry", "entries")} ignored`]),
  ].join("; ");
}

/** The verdict, as the end of a sentence about the history. */
export function verdictOf(report: CheckedReport): string {
  const { outcome, property, why, initial, keys, linearizability, workload } = report;
  if (outcome === "empty") return `untested. ${why}`;
  if (workload !== undefined && isUntested(workload)) return `untested for the workload ${workload.name}.`;
  if (workload !== undefined || property === "workload")
    return `${{ valid: "passes", invalid: "fails", unknown: "unknown for" }[outcome]} the workload ${workload?.name}.`;
  if (outcome === "unknown")
    return `unknown${property === "linearizable" || property === "eventual" ? "" : ` at the level ${levelName(property)}`}. ${why}`;
  const isAdjective = property.endsWith("izable");
  const name =
    property === "eventual"
      ? "eventual consistency"
      : property === "linearizable"
        ? property
        : levelName(property);
  if (outcome === "valid") {
    const claim = isAdjective ? name : `satisfies ${name}`;
    const same = property === "strict-serializable" ? " (linearizable as a whole)" : "";
    return `${claim}${same}${initial.length === 0 ? "" : `, with ${initialPhrase(initial)}`}.`;
  }
  const part = linearizability?.kind === "illegal" ? linearizability.evidence.part : (keys?.shown ?? null);
  return `${isAdjective ? "not" : "violates"} ${name}${part === null ? "" : `, because of its part ${brief(part)}`}.`;
}

/** The reason for a verdict that is not valid, in a sentence or two. */
export function reasonOf({ why, linearizability, transactions }: CheckedReport): string | null {
  if (linearizability?.kind === "illegal") return linearizability.evidence.why;
  return why ?? (transactions === null || linearizability !== null ? null : verdictSummary(transactions));
}

/** Replaces the checker's own reason, which a report stores, with the plain sentence about the wrong answer. */
export function inPlainWords({ linearizability: verdict }: CheckedReport, text: string): string {
  if (verdict?.kind !== "illegal") return text;
  return text.replace(verdict.evidence.why, () => wrongAnswerWords(verdict.evidence));
}

function detailsOf(report: CheckedReport): string[] {
  const { outcome, weaker, doubt, isPartial, transactions, why, workload } = report;
  if (workload !== undefined)
    return [
      ...workload.checks.map(
        (check) =>
          `${marks[check.outcome]} ${check.name}: ${check.untested ? "untested. " : ""}${check.text}`,
      ),
      ...keysSentences(report),
    ];
  const reason = why !== null && outcome !== "invalid" ? null : reasonOf(report);
  return [
    ...(reason === null ? [] : [reason]),
    ...(why !== null && transactions?.anomalies.length ? [verdictSummary(transactions)] : []),
    ...(doubt === undefined
      ? []
      : [`${doubt.meaning} If the system did begin with it, add ${flagOf(doubt)}.`]),
    ...(weaker === undefined ? [] : [weaker.text]),
    ...keysSentences(report),
    ...(isPartial && outcome === "invalid"
      ? ["The check was stopped, so the history may have more violations."]
      : []),
  ];
}

function keysSentences({ keys, transactions, outcome }: CheckedReport): string[] {
  if (keys === null) return [];
  const { count, valid, invalid, unknown, shown } = keys;
  const unchecked = count - valid - invalid.length - unknown.length;
  const groups = [
    `${groupDigits(valid)} valid`,
    ...(invalid.length === 0 ? [] : [`${groupDigits(invalid.length)} not (${some(invalid)})`]),
    ...(unknown.length === 0 ? [] : [`${groupDigits(unknown.length)} unknown (${some(unknown)})`]),
    ...(unchecked === 0 ? [] : [`${groupDigits(unchecked)} not finished`]),
  ];
  const which = outcome === "invalid" ? "" : `, whose result is the weakest`;
  return [
    `The ${counted(count, "key")} are checked separately: ${listed(groups)}.`,
    ...(transactions === null || shown === null
      ? []
      : [`The levels are those of the key ${brief(shown)}${which}.`]),
  ];
}

function levelsOf({ transactions, linearizability }: CheckedReport): ReportWords["levels"] {
  if (transactions === null) return [];
  return levelNames.map((level) => {
    const { kind, why } = transactions.levels[level];
    const name = levelName(level);
    if (kind !== "unknown") return { level, name, mark: marks[kind], text: kind };
    if (linearizability?.kind === "ok") return { level, name, mark: "✓", text: "holds" };
    if (linearizability?.kind === "illegal" && level === "strict-serializable")
      return { level, name, mark: "✗", text: "violated" };
    return { level, name, mark: "?", text: printable(`unknown: ${why}`) };
  });
}

function anomalyWords(anomaly: TransactionAnomaly): ReportWords["anomalies"][number] {
  const [title = "", ...all] = anomalyLines(anomaly);
  const gap = `  (${counted(all.length - mostLines, "line")} left out; --json has the whole cycle)`;
  const lines =
    all.length > mostLines + 1 ? [...all.slice(0, mostLines / 2), gap, ...all.slice(-mostLines / 2)] : all;
  return { title: printable(title), lines: lines.map((line) => printable(line.slice(2))) };
}

function orderOf({ linearizability: verdict, history, workload }: CheckedReport): OrderWords | null {
  if (verdict === null || verdict.kind === "unknown") return null;
  const withStates = "with the state after each step:";
  if (verdict.kind === "ok") {
    if (workload !== undefined) return null;
    const all = verdict.linearization; // the beginning of a long order is only a sample, so it is short
    return stepsOf(
      `One possible order, ${withStates}`,
      all,
      0,
      all.length > mostSteps ? mostSteps / 4 : mostSteps,
    );
  }
  const { part, prefix } = verdict.evidence;
  const beginning = `The first ${groupDigits(prefix.events)} of ${counted(history.length, "event")} are linearizable.`;
  const title = `${beginning} One possible order${part === null ? "" : " of that part"}, ${withStates}`;
  const { linearization } = prefix;
  return linearization.length === 0
    ? null
    : stepsOf(title, linearization, Math.max(0, linearization.length - mostSteps));
}

function stepsOf(
  title: string,
  placements: readonly Placement[],
  from: number,
  count = mostSteps,
): OrderWords {
  const steps = placements.slice(from, from + count).map(({ operation, state }, i) => {
    const { result, returned, client } = operation;
    return {
      number: from + i + 1,
      client: printable(client, 40),
      call: printable(describeCall(operation.operation, returned === null ? undefined : result), 160),
      state: printable(JSON.stringify(state), 100),
    };
  });
  return { title, steps, omitted: placements.length - steps.length };
}
