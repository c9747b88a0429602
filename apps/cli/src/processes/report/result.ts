/** The result of a test for the terminal, for `--json` and for `--html`. */
import { plainCount } from "@lightcone/base";
import {
  type Entry,
  entryOf,
  isUntested,
  printable,
  type Report,
  reportText,
} from "@lightcone/histories/examine";
import { standaloneProcessesPage, type TracedOperation } from "@lightcone/diagrams/reports";
import type { Recording } from "../run-test.ts";
import { errorLines, type LoggedError, loggedErrors, quotedLine } from "./logged-errors.ts";
import { statisticsRows } from "./statistics.ts";
import { effectText, withIdleFaults } from "./struck-faults.ts";

export type Result = Recording & {
  readonly report: Report | null;
  readonly loggedErrors: readonly LoggedError[];
};

/** `judgment` is the report on the history; null if the test is incomplete. */
export function resultOf(recording: Recording, judgment: Report | null): Result {
  const { faultEffects, settings, problem, trace } = recording;
  const hasFailed = problem !== null || (judgment?.kind === "checked" && judgment.outcome !== "valid");
  return {
    ...recording,
    report: judgment && withIdleFaults(judgment, faultEffects, settings),
    loggedErrors: hasFailed ? loggedErrors(trace.nodes) : [],
  };
}

const interrupted = "The test was interrupted, so it has no verdict.";

export const titleOf = ({ settings }: Recording): string => [settings.program, ...settings.args].join(" ");

/** Beside a problem, a report matters only if it has found a violation too. */
const shownReport = ({ report, problem }: Result): Report | null =>
  problem === null || (report?.kind === "checked" && report.outcome === "invalid") ? report : null;

/** The lines about a problem, with the end of the node's log. */
function problemLines({ problem, report, trace }: Result): string[] {
  if (problem === null) return report === null ? [`? ${interrupted}`] : [];
  const log = trace.nodes.find(({ name }) => name === problem.node)?.log ?? [];
  const tail = log.slice(problem.cause === "crash" ? -20 : -5).map(({ text }) => quotedLine(text));
  return [
    ...`✗ ${problem.message}`.split("\n"),
    ...(tail.length > 0 ? ["The end of its log:", ...tail] : []),
  ];
}

/** The errors in the logs, except those that the lines about the problem already show. */
function logLines(result: Result): string[] {
  const shown = problemLines(result);
  return errorLines(
    result.loggedErrors.filter(({ lines }) => !lines.every((line) => shown.includes(quotedLine(line)))),
  );
}

const workloadOf = ({ report }: Result) => (report?.kind === "checked" ? report.workload : undefined) ?? null;

/** The names of the checks without a verdict. */
const undecidedIn = (result: Result): string[] =>
  (workloadOf(result)?.checks ?? []).filter(({ outcome }) => outcome === "unknown").map(({ name }) => name);

function verdictOf(result: Result): string {
  const { outcome, workload } = resultEntry(result);
  if (outcome === "valid") return "✓ the program passes";
  if (outcome === "invalid") return "✗ the program fails";
  const hasNoRequests = result.isComplete && result.statistics.operations.invoke === 0;
  return hasNoRequests || (workload !== null && isUntested(workload)) ? "? untested" : "? none";
}

function rowsOf(result: Result): (readonly [string, string])[] {
  const { workload, nodes, seed } = result.settings;
  const undecided = undecidedIn(result);
  return [
    ["Test", `${workload} on ${plainCount(nodes.length, "node")}, --seed ${seed}`],
    ["Faults", result.faultEffects.map(effectText).join(", ") || "none"],
    ...statisticsRows(result.statistics, workloadOf(result)?.stableLatencyMs),
    ...(undecided.length === 0 ? [] : [["Undecided", undecided.join(", ")] as const]),
    ["Verdict", verdictOf(result)],
  ];
}

export function resultText(result: Result): string {
  const report = shownReport(result);
  const parts = [
    report === null ? "" : judgmentText(report).trimEnd(),
    problemLines(result).join("\n  "),
    logLines(result).join("\n"),
    result.notes.map((note) => `Note: ${printable(note)}`).join("\n"),
    rowsOf(result)
      .map(([label, text]) => label.padEnd(16) + text)
      .join("\n"),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

/** Leaves out the first line, which says how a file was read, and the order that explains a valid history. */
function judgmentText(report: Report): string {
  if (report.kind !== "checked") return reportText(report);
  const needsOrder = report.linearizability?.kind === "illegal" || report.transactions !== null;
  return reportText(needsOrder ? report : { ...report, linearizability: null }).replace(/^.*\n/, "");
}

/** The entry of `check-history --json`, with the field `test`. */
export function resultEntry(result: Result) {
  const { report, problem, settings, statistics, notes, trace } = result;
  const judged: Entry = report
    ? entryOf(report)
    : { ...entryOf({ kind: "stopped", file: titleOf(result) }), message: interrupted };
  const message = [
    problemLines(result).join("\n").slice(2),
    ...(shownReport(result) ? [judged.message] : []),
  ].join("\n");
  return {
    ...judged,
    ...(problem && { outcome: "invalid" as const, message }),
    notes: [...judged.notes, ...notes],
    test: {
      seed: settings.seed,
      nodes: settings.nodes,
      problem,
      ...statistics,
      stableLatencyMs: workloadOf(result)?.stableLatencyMs ?? null,
      faults: trace.faults,
      faultEffects: result.faultEffects,
      undecided: undecidedIn(result),
      loggedErrors: result.loggedErrors,
    },
  };
}

export function resultPage(result: Result): string {
  return standaloneProcessesPage({
    title: `Test of ${printable(titleOf(result), 80)}`,
    problem: [...problemLines(result), ...logLines(result)],
    report: shownReport(result),
    facts: [...rowsOf(result), ...result.notes.map((note) => ["Note", note] as const)],
    trace: result.trace,
    violation: violationOf(result),
    origin: originOf(result),
  });
}

/** The first of several operations that the verdict cites, such as the broadcast that a final read lacks. */
function originOf({ report, trace }: Result): TracedOperation | null {
  if (report?.kind !== "checked" || report.outcome !== "invalid") return null;
  const cited = trace.operations.filter(({ lines }) =>
    report.workload?.lines?.some((line) => line === lines[1]),
  );
  return cited.length > 1 ? cited[0]! : null;
}

/** The operation whose result shows the violation; null if no single one does. */
function violationOf({ report, trace: { operations } }: Result): TracedOperation | null {
  if (report?.kind !== "checked" || report.outcome !== "invalid") return null;
  const line = report.workload?.line;
  if (line) return operations.find(({ lines }) => lines.includes(line)) ?? null;
  const isOfLevel =
    report.workload?.checks.find(({ outcome }) => outcome === "invalid")?.name === report.property;
  const anomaly = report.transactions?.anomalies[0];
  if (!isOfLevel || !anomaly) return null;
  // The checker names transactions in the order of their invocations, from T1.
  const invoked = operations.toSorted((a, b) => a.lines[0] - b.lines[0]);
  const involved = new Set(anomaly.transactions.map(({ name }) => invoked[Number(name.slice(1)) - 1]));
  return operations.findLast((operation) => involved.has(operation)) ?? null;
}
