/** Reports as the terminal shows them. */
import { counted, groupDigits } from "@lightcone/base";
import { isStrong, levelName } from "../transactions/levels.ts";
import { initialPhrase } from "./assumptions.ts";
import type { Entry, Run } from "./json.ts";
import { flagOf, printable } from "./phrases.ts";
import type { CheckedReport, Report } from "./report.ts";
import { inPlainWords, type Mark, type OrderWords, reasonOf, sizeOf, wordsOf } from "./words.ts";

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

/**
 * A report with its explanation, as `check-history` prints it.
 *
 * @example
 * console.log(reportText(examine("{:process 0, :type :invoke, :f :fly}", { file: "history.edn" })));
 */
export function reportText(report: Report): string {
  const { mark, headline, verdict, details, levels, anomalies, order, notes, choices } = wordsOf(report);
  if (report.kind !== "checked")
    return [`${mark} ${headline}  ${verdict}`, ...indented(indented(choices)), ""].join("\n");
  const rows = [...levels, ...strongLevelRows(report, mark)];
  const width = Math.max(21, ...rows.map(({ name }) => name.length + 2));
  const isOrderNext = order !== null && details.length === 0 && levels.length === 0;
  return [
    headline,
    `${mark} ${verdict}${isOrderNext ? ` ${order.title}` : ""}`,
    ...indented(details),
    ...indented(indented(rows.map((level) => `${level.mark} ${level.name.padEnd(width)}${level.text}`))),
    ...anomalies.flatMap(({ title, lines }) => ["", title, ...indented(lines)]),
    ...(order === null ? [] : [...(isOrderNext ? [] : indented([order.title])), ...stepLines(order)]),
    ...(notes.length === 0 ? [] : ["", ...notes.map((note) => `Note: ${note}`)]),
    "",
  ].join("\n");
}

/** A strong level is only checked on request, so its row shows the outcome of the report. */
function strongLevelRows({ transactions, property, outcome, workload }: CheckedReport, mark: Mark) {
  if (transactions === null || workload !== undefined || !isStrong(property)) return [];
  const text = outcome === "valid" ? "holds" : outcome === "invalid" ? "violated" : "unknown";
  return [{ name: levelName(property), mark, text }];
}

function stepLines({ steps, omitted }: OrderWords): string[] {
  const widest = (column: "client" | "call") => Math.max(0, ...steps.map((step) => step[column].length));
  const lines = steps.map(({ number, client, call, state }) =>
    [`${number}`.padStart(6), client.padEnd(widest("client")), call.padEnd(widest("call")), state].join("  "),
  );
  if (omitted === 0) return lines;
  const left = `        ${counted(omitted, "step")}`;
  return steps[0]!.number > 1 ? [`${left} before these`, ...lines] : [...lines, `${left} more`];
}

/** A report in one line, as `check-history --summary` prints it. */
export function reportLine(report: Report): string {
  const { mark, headline, verdict, choices } = wordsOf(report);
  if (report.kind !== "checked")
    return `${mark} ${headline}  ${verdict}${choices.length === 0 ? "" : ` For example: ${choices[0]!.split("  ")[0]}`}\n`;
  return `${mark} ${printable(`${report.file}  ${sizeOf(report, false)}${remarkOn(report, verdict)}`)}\n`;
}

function remarkOn(report: CheckedReport, verdict: string): string {
  const { outcome, property, initial, weaker, doubt, keys, isPartial } = report;
  const done = keys === null ? 0 : keys.valid + keys.invalid.length;
  const asides = [
    doubt === undefined ? "" : ` That would not be a violation with ${flagOf(doubt)}.`,
    weaker?.isPassed ? " It passes the weaker test that Jepsen usually applies." : "",
    isPartial && keys !== null
      ? ` It was stopped after ${groupDigits(done)} of ${counted(keys.count, "key")}.`
      : "",
  ].join("");
  if (outcome === "empty" || (outcome === "valid" && property !== "linearizable")) return `: ${verdict}`;
  if (outcome === "valid") return initial.length === 0 ? "" : `, with ${initialPhrase(initial)}`;
  return inPlainWords(report, `: ${reasonOf(report)}${asides}`);
}

/** The last lines of a summary: the number of histories with each outcome, and the files that were left out. */
export function totalsOf({ entries, skipped = [], unchecked = [] }: Run): string {
  const count = (...outcomes: Entry["outcome"][]) =>
    entries.filter(({ outcome }) => outcomes.includes(outcome)).length;
  const hasLevels = entries.some(
    ({ property, workload }) => workload !== null || (property !== null && property !== "linearizable"),
  );
  const groups = [
    `${groupDigits(count("valid"))} ${hasLevels ? "valid" : "linearizable"}`,
    `${groupDigits(count("invalid"))} not`,
    `${groupDigits(count("unknown", "stopped"))} unknown`,
    `${groupDigits(count("unreadable"))} unreadable`,
    ...(count("unclear") === 0 ? [] : [`${groupDigits(count("unclear"))} unclear`]),
    ...(count("empty") === 0 ? [] : [`${groupDigits(count("empty"))} untested`]),
  ];
  const names = skipped.slice(0, 3).join(", ") + (skipped.length > 3 ? ", …" : "");
  return [
    `${counted(entries.length, "history", "histories")}: ${groups.join(", ")}`,
    ...(skipped.length === 0
      ? []
      : [
          printable(
            `The command skipped ${counted(skipped.length, "entry", "entries")} without a history of ${skipped.length === 1 ? "its" : "their"} own: ${names}`,
          ),
        ]),
    ...(unchecked.length === 0
      ? []
      : [`The command was stopped before ${counted(unchecked.length, "more file")}.`]),
    "",
  ].join("\n");
}
