import {
  type CheckedReport,
  partOfReport,
  type Report,
  type ReportWords,
  wordsOf,
} from "@lightcone/histories/examine";
import type { TransactionVerdict } from "@lightcone/histories/transactions";
import { type Child, foldedTable, html, type Markup, sentences } from "../markup/markup.ts";
import type { MarkupFigure } from "../shown/finding.ts";
import { transactionParts } from "../transactions/transactions-view.ts";
import { brief } from "../words/visible.ts";
import { historyExcerpt } from "./history-excerpt.ts";

export type ReportViewOptions = {
  /** Whether the view lists the options that the report proposes. A page with buttons for them leaves the list out. */
  readonly listsChoices?: boolean;
  /** Whether the view has pictures and tables. Without them, it has only a few sentences. */
  readonly draws?: boolean;
  /** Whether the view says which file was read, and how. */
  readonly namesSource?: boolean;
};

const tones = { "✓": "good", "✗": "bad", "?": "open", "!": "open" } as const;
const mostSentences = 30;

const displayed = (text: string) => brief(text, 2000);
const firstOf = (texts: readonly string[]) => texts.slice(0, mostSentences).map(displayed);

/** The verdict of a report as a sentence that is safe to display. */
export function reportGist(report: Report): string {
  const { verdict } = wordsOf(report);
  return displayed(verdict.charAt(0).toUpperCase() + verdict.slice(1));
}

/** A report of `examine` as a part of a page. The page needs the three style sheets of drawings, histories and reports, and no script. */
export function reportView(
  report: Report,
  { listsChoices = true, draws = true, namesSource = true }: ReportViewOptions = {},
): Markup {
  const words = wordsOf(report);
  const { mark, headline, details, notes, choices } = words;
  return html(
    "div",
    `lc-report lc-tone-${tones[mark]}`,
    html("p", "lc-gist", html("span", { "aria-hidden": "true" }, `${mark} `), reportGist(report)),
    namesSource && html("p", "lc-aside", displayed(headline)),
    ...firstOf(details).map((text) => html("p", "lc-reason", text)),
    ...(draws && report.kind === "checked" ? evidenceOf(report, words) : []),
    listsChoices && sentences("lc-notes", firstOf(choices)),
    sentences("lc-notes lc-aside", firstOf(notes)),
  );
}

/** The same for a frame. The source, the tables and the wider window are details. */
export function reportFigure(
  report: Report,
  { listsChoices = true }: Pick<ReportViewOptions, "listsChoices"> = {},
): MarkupFigure {
  const words = wordsOf(report);
  const evidence = report.kind === "checked" ? evidenceOf(report, words) : [];
  const isDetail = (part: Child) => typeof part === "object" && part?.attributes["class"] === "lc-more";
  const [reason = "", ...others] = firstOf(words.details);
  const stop = /^\p{Ll}/u.test(reason) ? ":" : ".";
  const place = "line" in report && report.line !== null ? `Line ${report.line}: ` : "";
  const verdict = place + reportGist(report).replace(/[.:]?$/, stop);
  return {
    finding: { tone: tones[words.mark], verdict, reason },
    picture: html(
      "div",
      "lc-report",
      ...others.map((text) => html("p", "lc-reason", text)),
      ...evidence.filter((part) => !isDetail(part)),
      listsChoices && sentences("lc-notes", firstOf(words.choices)),
      sentences("lc-notes lc-aside", firstOf(words.notes)),
    ),
    details: html("div", "lc-report", html("p", {}, displayed(words.headline)), ...evidence.filter(isDetail)),
  };
}

function evidenceOf(report: CheckedReport, { levels, order }: ReportWords): readonly Child[] {
  const { transactions, linearizability, history } = report;
  const steps = order?.steps.map(({ number, client, call, state }) =>
    [String(number), client, call, state].map(displayed),
  );
  const part = order?.omitted ? ` (steps ${order.steps[0]?.number} to ${order.steps.at(-1)?.number})` : "";
  return [
    ...(transactions === null ? [] : transactionParts(withDecidedLevels(transactions, levels))),
    ...(linearizability === null ? [] : historyExcerpt(history, linearizability, partOfReport(report))),
    order !== null &&
      foldedTable(
        displayed(order.title.replace(/:$/, "") + part),
        ["Step", "Client", "Operation", "State"],
        steps!,
      ),
  ];
}

/** The search for a linearization can decide levels that the search for cycles has left open. */
function withDecidedLevels(verdict: TransactionVerdict, told: ReportWords["levels"]): TransactionVerdict {
  const levels = { ...verdict.levels };
  for (const { level, mark } of told) {
    if (levels[level].kind !== "unknown" || mark === "?") continue;
    levels[level] =
      mark === "✓"
        ? { kind: "holds", why: "The history is linearizable as a whole." }
        : { kind: "violated", why: "The history is not linearizable as a whole." };
  }
  return { ...verdict, levels };
}
