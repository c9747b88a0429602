import {
  type Entry,
  entryOf,
  partOfReport,
  type Report,
  reportLine,
  reportText,
} from "@lightcone/histories/examine";
import type { HistoryCommand } from "../commands/check-history.ts";

/** A report in the forms that a command asks for. Without `--html` it is small, whatever the size of the history. */
export type Presented = {
  readonly text: string;
  readonly entry: Entry;
  /** Null without `--svg`, or if there is nothing to draw. */
  readonly svg: string | null;
  /** Null without `--html`. */
  readonly report: Report | null;
};

/** `hint` names a better file. It is added unless the history is valid. */
export async function present(
  found: Report,
  command: HistoryCommand,
  hint: string | null = null,
): Promise<Presented> {
  const report = hint === null ? found : withHint(found, hint);
  return {
    text: command.isSummary ? reportLine(report) : reportText(report),
    entry: entryOf(report),
    svg: command.svg === null ? null : await pictureOf(report),
    report: command.html === null ? null : report,
  };
}

function withHint(report: Report, hint: string): Report {
  if (report.kind === "stopped") return report;
  if (report.kind !== "checked") return { ...report, reason: `${report.reason.replace(/\.$/, "")}. ${hint}` };
  return report.outcome === "valid" ? report : { ...report, notes: [...report.notes, hint] };
}

async function pictureOf(report: Report): Promise<string | null> {
  if (report.kind !== "checked") return null;
  const { standaloneHistorySvg, standaloneTransactionsSvg } = await import("@lightcone/diagrams");
  const { history, linearizability, transactions } = report;
  if (transactions !== null && linearizability === null) return standaloneTransactionsSvg(transactions);
  if (history.length === 0) return null;
  const partOf = partOfReport(report);
  return standaloneHistorySvg(history, linearizability, partOf === undefined ? {} : { partOf });
}
