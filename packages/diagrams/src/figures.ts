/** What the page needs, besides the public functions, to put each kind of figure into its frame. */
export { lineNames } from "./chart/line-names.ts";
export { fittedHistory } from "./history/fitted.ts";
export { historyFinding } from "./history/words.ts";
export { reportFigure } from "./report/report-view.ts";
export type { Finding, MarkupFigure } from "./shown/finding.ts";
export { transactionsFigure } from "./transactions/transactions-view.ts";
