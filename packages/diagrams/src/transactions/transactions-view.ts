import { counted, listed } from "@lightcone/base";
import { levelsThat, type TransactionVerdict, verdictSummary } from "@lightcone/histories/transactions";
import type { HistoryEvent } from "@lightcone/simulation";
import { folded, html, type Markup, tableHead } from "../markup/markup.ts";
import type { Finding, MarkupFigure } from "../shown/finding.ts";
import { grouped } from "../shown/numbers.ts";
import { brief } from "../words/visible.ts";
import { levelRows } from "./levels.ts";
import { anomalyPicture, type AnomalyPicture, type Arrow, type Box } from "./picture.ts";
import { transactionTable } from "./transaction-table.ts";

/** A verdict has one anomaly of each kind. Data from a cell may have any number. */
export const mostAnomalies = 30;

/** The verdict in a few sentences, safe to display. */
export const transactionsSummary = (verdict: TransactionVerdict): string =>
  brief(verdictSummary(verdict), 1500);

/** A verdict on transactions for a frame. The picture has the first anomaly and the names of the levels; the rest is details. */
export function transactionsFigure(
  verdict: TransactionVerdict,
  history: readonly HistoryEvent[],
): MarkupFigure {
  const rows = levelRows(verdict);
  const levels = [...new Set(rows.map(({ kind }) => kind))].map((kind) => {
    const names = rows.filter((row) => row.kind === kind).map(({ name }) => name);
    return html("p", `lc-is-${kind}`, html("b", {}, levelHeadings[kind]), ` ${listed(names)}`);
  });
  const found = verdict.anomalies.slice(0, mostAnomalies).flatMap(({ names }) => names.slice(0, 1));
  const first = verdict.anomalies[0] && anomalyPicture(verdict.anomalies[0]);
  return {
    finding: {
      tone: toneOf(verdict),
      verdict:
        found.length === 0 ? "No anomaly was found." : `Found: ${brief(listed([...new Set(found)]), 200)}.`,
      reason: found.length > 1 ? "The picture shows the first." : "",
    },
    picture: html(
      "div",
      "lc-report",
      // Only a cycle explains itself, by its arrows.
      first !== undefined && !(first.isCycle && first.boxes.length > 0) && html("p", {}, first.why),
      first !== undefined && first.boxes.length > 0 && boxList(first),
      html("div", "lc-levels", ...levels),
    ),
    details: html(
      "div",
      "lc-report",
      first !== undefined &&
        html("p", {}, html("b", {}, `${first.title}.`), ` ${first.why} ${first.caption}`),
      ...anomaliesOf(verdict).slice(1),
      countsOf(verdict),
      levelTable(verdict),
      history.length > 0 && transactionTable(history),
    ),
  };
}

const levelHeadings = { holds: "Holds:", violated: "Ruled out:", unknown: "Unknown:" };

export function toneOf(verdict: TransactionVerdict): Finding["tone"] {
  const has = (kind: "violated" | "unknown") => levelsThat(kind, verdict).length > 0;
  if (has("violated") || verdict.anomalies.length > 0) return "bad";
  return has("unknown") || verdict.counts.committed === 0 ? "open" : "good";
}

export const countsOf = ({
  counts: { transactions, committed, failed, unknown },
}: TransactionVerdict): Markup =>
  html(
    "p",
    "lc-aside",
    `${counted(transactions, "transaction")}: ${grouped(committed)} committed, ${grouped(failed)} failed, ${grouped(unknown)} with an unknown outcome.`,
  );

/** The anomalies, of which the first is open, and the table of levels. */
export const transactionParts = (verdict: TransactionVerdict): readonly Markup[] => [
  ...anomaliesOf(verdict),
  levelTable(verdict),
];

const anomaliesOf = ({ anomalies }: TransactionVerdict): Markup[] =>
  anomalies
    .slice(0, mostAnomalies)
    .map((anomaly, place) => anomalyElement(anomalyPicture(anomaly), place === 0));

function levelTable(verdict: TransactionVerdict): Markup {
  const rows = levelRows(verdict).map(({ name, kind, finding, detail }) =>
    html(
      "tr",
      {},
      html("th", { scope: "row" }, name),
      html("td", `lc-is-${kind}`, html("b", {}, finding), detail !== "" && ` ${detail}`),
    ),
  );
  return html(
    "table",
    "lc-rows lc-levels",
    tableHead(["Isolation level", "This history"]),
    html("tbody", {}, ...rows),
  );
}

const anomalyElement = ({ title, why, caption, isCycle, boxes }: AnomalyPicture, isOpen: boolean): Markup =>
  folded(
    { name: "lc-anomaly", isOpen },
    [title],
    html("p", {}, why),
    boxes.length > 0 &&
      html(
        "p",
        "lc-aside",
        caption,
        isCycle && " Point at an arrow or select it to highlight the steps that cause it.",
      ),
    boxes.length > 0 && boxList({ isCycle, boxes }),
  );

const boxList = ({ isCycle, boxes }: Pick<AnomalyPicture, "isCycle" | "boxes">): Markup =>
  html(
    "ol",
    {
      class: isCycle ? "lc-boxes lc-cycle" : "lc-boxes",
      "aria-label": isCycle ? "The cycle" : "The transactions",
    },
    ...boxes.map((box) => html("li", {}, boxElement(box), box.arrow && arrowElement(box.arrow))),
  );

const boxElement = ({ name, about, lines }: Box): Markup =>
  html(
    "div",
    "lc-transaction",
    html("p", {}, html("b", {}, name), " ", html("small", {}, about)),
    ...lines.map(({ text, roles }) =>
      html("p", ["lc-step-line", ...roles.map((role) => `lc-${role}`)].join(" "), text),
    ),
  );

/** An arrow takes the focus, so that the keyboard and a finger can highlight its steps too. */
const arrowElement = ({ kind, label, heading, why }: Arrow): Markup =>
  html(
    "div",
    { class: `lc-dependency lc-by-${kind}`, role: "group", "aria-label": heading, tabindex: 0 },
    html("p", {}, html("b", "lc-dependency-kind", label), " ", html("small", {}, heading)),
    why !== "" && html("p", {}, why),
  );
