/** The result of a test for the terminal, for `--json` and for `--html`. */
import { type Entry, entryOf, printable, type Report, reportText } from "@lightcone/checkers/examine";
import { standaloneProcessesPage, type TracedOperation } from "@lightcone/diagrams/reports";
import { quoted } from "../cluster/wire.ts";
import type { Recording } from "../run-test.ts";
import { statisticsRows } from "./statistics.ts";

/** `report` is the judgment of the history; null if the test is incomplete. */
export type Result = Recording & { readonly report: Report | null };

const interrupted = "The test was interrupted, so it has no verdict.";

export const titleOf = ({ settings }: Recording): string => [settings.program, ...settings.args].join(" ");

/** Beside a problem, a report matters only if it has found a violation too. */
const shownReport = ({ report, problem }: Result): Report | null =>
  problem === null || (report?.kind === "checked" && report.outcome === "invalid") ? report : null;

/** The lines about a problem, with the end of the node's log. */
function problemLines({ problem, report, trace }: Result): string[] {
  if (problem === null) return report === null ? [`? ${interrupted}`] : [];
  const log = trace.nodes.find(({ name }) => name === problem.node)?.log ?? [];
  const tail = log
    .slice(problem.cause === "crash" ? -20 : -5)
    .map(({ text }) => `  ${quoted(text.replaceAll("\t", "  "))}`);
  return [
    ...`✗ ${problem.message}`.split("\n"),
    ...(tail.length > 0 ? ["The end of its log:", ...tail] : []),
  ];
}

function rowsOf({ settings, statistics, trace }: Result): [string, string][] {
  const { workload, nodes, seed } = settings;
  const faults = settings.faults.map(
    (name) => `${trace.faults.filter(({ kind }) => kind === name).length} × ${name}`,
  );
  return [
    ["Test", `${workload} on ${nodes.length} ${nodes.length === 1 ? "node" : "nodes"}, --seed ${seed}`],
    ["Faults", faults.join(", ") || "none"],
    ...statisticsRows(statistics),
  ];
}

export function resultText(result: Result): string {
  const report = shownReport(result);
  const { outcome } = resultEntry(result);
  const verdict =
    outcome === "valid" ? "✓ the program passes" : outcome === "invalid" ? "✗ the program fails" : "? none";
  const parts = [
    report === null ? "" : judgmentText(report).trimEnd(),
    problemLines(result).join("\n  "),
    result.notes.map((note) => `Note: ${printable(note)}`).join("\n"),
    [...rowsOf(result), ["Verdict", verdict] as const]
      .map(([label, text]) => label.padEnd(12) + text)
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
    test: { seed: settings.seed, nodes: settings.nodes, problem, ...statistics, faults: trace.faults },
  };
}

export function resultPage(result: Result): string {
  return standaloneProcessesPage({
    title: `Test of ${printable(titleOf(result), 80)}`,
    problem: problemLines(result),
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
  const cited = trace.operations.filter(({ lines }) => report.why?.includes(`(line ${lines[1]})`));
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
