/** The sentences about a verdict that the command line, the page and cells share. */
import { counted, listed } from "@lightcone/base";
import { type IsolationLevel, isolationLevels, levelName } from "./levels.ts";
import { historyShows, shown } from "./phrases.ts";
import type { LevelFinding, Transaction, TransactionAnomaly, TransactionVerdict } from "./verdict.ts";

/** The levels with a given finding, weakest first. */
export const levelsThat = (kind: LevelFinding["kind"], verdict: TransactionVerdict): IsolationLevel[] =>
  isolationLevels.filter((level) => verdict.levels[level].kind === kind);

/** The title of an anomaly, such as "Write skew (G2-item)". */
export function anomalyTitle({ names: [first = "", ...others] }: TransactionAnomaly): string {
  const title = first.charAt(0).toUpperCase() + first.slice(1);
  return others.length === 0 ? title : `${title} (${others.join(", ")})`;
}

const outcomes = { committed: "committed", failed: "failed", unknown: "outcome unknown" };
const MOST_STEPS = 12;
const MOST_TRANSACTIONS = 50;

/** A transaction on one line, such as "T1 (client Ann, committed): read x → [], append 1 to y". */
export function transactionText({ name, client, outcome, steps }: Transaction): string {
  const texts = steps.slice(0, MOST_STEPS).map(({ text }) => text);
  if (steps.length > MOST_STEPS) texts.push(`and ${counted(steps.length - MOST_STEPS, "more step")}`);
  const who = /^[\w.-]{1,40}$/.test(client) ? client : shown(client);
  return `${name} (client ${who}, ${outcomes[outcome]}): ${texts.join(", ")}`;
}

/**
 * The verdict in a few sentences: the anomalies, the levels that they rule out, and the levels that are still possible.
 *
 * @example
 * verdictSummary(checkTransactions([]));
 */
export function verdictSummary(verdict: TransactionVerdict): string {
  const names = (kind: LevelFinding["kind"]) => levelsThat(kind, verdict).map(levelName);
  const holding = names("holds");
  const violated = names("violated");
  const open = names("unknown");
  const { anomalies } = verdict;
  const sentences = [anomalies.length === 0 ? "No anomaly was found." : historyShows(anomalies)];
  if (violated.length === isolationLevels.length) sentences.push("That rules out all six isolation levels.");
  else if (violated.length > 0) sentences.push(`That rules out ${listed(violated)}.`);
  if (holding.length === isolationLevels.length)
    sentences.push("The history satisfies all six isolation levels, up to strict serializable.");
  else if (holding.length > 0)
    sentences.push(`The history ${violated.length > 0 ? "still " : ""}satisfies ${listed(holding)}.`);
  if (open.length === isolationLevels.length) sentences.push("All six isolation levels remain undecided.");
  else if (open.length > 0)
    sentences.push(
      `The ${open.length === 1 ? `level ${open[0]} is` : `levels ${listed(open)} are`} still possible, but not proved.`,
    );
  return sentences.join(" ");
}

/** An anomaly as lines of text: its title, what happened, its transactions, and the reason for each edge. */
export function anomalyLines(anomaly: TransactionAnomaly): string[] {
  const { why, count, transactions, cycle, rulesOut } = anomaly;
  const hidden = transactions.length - MOST_TRANSACTIONS;
  return [
    anomalyTitle(anomaly) + (count > 1 ? `, the first of ${counted(count, "case")}` : ""),
    `  ${why}`,
    ...transactions.slice(0, MOST_TRANSACTIONS).map((transaction) => `    ${transactionText(transaction)}`),
    ...cycle
      .slice(0, MOST_TRANSACTIONS)
      .map(({ from, to, kind, why }) => `  ${from} before ${to} (${kind}): ${why}`),
    ...(hidden > 0 ? [`  The example goes on for ${counted(hidden, "more transaction")}.`] : []),
    ...(rulesOut.length > 0 ? [`  This rules out ${listed(rulesOut.map(levelName))}.`] : []),
  ];
}

/**
 * The whole verdict as text: the summary, each level, and each anomaly.
 *
 * @example
 * console.log(verdictText(checkTransactions([])));
 */
export function verdictText(verdict: TransactionVerdict): string {
  const levels = isolationLevels.map((level) => {
    const { kind, why } = verdict.levels[level];
    return `  ${levelName(level).padEnd(21)}${kind === "unknown" ? `${kind}: ${why}` : kind}`;
  });
  return [[verdictSummary(verdict)], levels, ...verdict.anomalies.map(anomalyLines)]
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}
