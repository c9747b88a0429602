/**
 * Everything in this package, except the reports on history files in `./reports` and scenes in `./scene`.
 * `./executions` is the smaller entry
 * point for pages that show only executions.
 */
export * from "./executions.ts";
export { participantName } from "@lightcone/checkers/causes";
export {
  causalFuture,
  causalPast,
  type EventKind,
  type ExecutionFault,
  type ExecutionTimer,
  type ExecutionViolation,
  type Fate,
  lightCone,
  type LightCone,
} from "@lightcone/simulation";
export { type Comparison } from "./comparison.ts";
export { type Members } from "./cone.ts";
export { type Disturbable } from "./fork/edits.ts";
export { type Difference } from "./fork/fork.ts";
export { type PointOfNoReturn } from "./fork/no-return.ts";
export { type Overlaid } from "./fork/overlaid.ts";
export { differenceSentence } from "./fork/words.ts";
export { type Overview } from "./space-time/density.ts";
export { type LayoutOptions, type MessageTypes } from "./space-time/layout.ts";
export { type Traveler } from "./space-time/moment.ts";
export { type DrawOptions, spaceTime } from "./space-time/space-time.ts";
export { type RoleLabel, roleLabelOf } from "./state/role-label.ts";
export { viewAt } from "./state/view-at.ts";
export type { Attributes, SvgElement, SvgTag } from "./svg/element.ts";
export { renderSvg } from "./svg/render-svg.ts";
export { styleSheet } from "./svg/style-sheet.ts";
export { envelopeSentence } from "./words/envelope.ts";
export { type Letter } from "./words/letter.ts";
export { type Change, stateChange } from "./words/state-change.ts";
export { type Table } from "./words/table.ts";

// Explorations and sweeps.
export type { Bar } from "./shown/bars.ts";
export {
  type ExplorationTold,
  loopSentence,
  readExploration,
  type ShownCounterexample,
  type ShownExploration,
  type StepTold,
  tellExploration,
  tellSteps,
} from "./shown/exploration.ts";
export { readShownHistory, type ShownHistory } from "./shown/history.ts";
export { grouped, percent } from "./shown/numbers.ts";
export {
  type Published,
  readSweep,
  type ShownSweep,
  statisticName,
  summaryOf,
  type Sweep,
  type SweepFigure,
  type SweepMeasure,
  type SweepReport,
  sweepReport,
  type SweepShare,
} from "./shown/sweep.ts";

export { summaryToJson } from "@lightcone/simulation";

// Histories.
export type * from "./history/drawing.ts";
export { describeCall } from "@lightcone/histories";
export { historyDiagram, type HistoryDiagramOptions } from "./history/history-diagram.ts";
export { historySvg, standaloneHistorySvg } from "./history/history-svg.ts";
export { historyStyleSheet } from "./history/style-sheet.ts";
export { historyTable, type HistoryTable, tell as tellOperations, type Told } from "./history/words.ts";

// Verdicts on transactions.
export type { Markup } from "./markup/markup.ts";
export { renderHtml } from "./markup/render-html.ts";
export { reportStyleSheet } from "./report/style-sheet.ts";
export { readShownTransactions, type ShownTransactions } from "./shown/transactions.ts";
export { type LevelRow, levelRows } from "./transactions/levels.ts";
export { anomalyPicture, type AnomalyPicture } from "./transactions/picture.ts";
export { standaloneTransactionsSvg } from "./transactions/transactions-svg.ts";
export { transactionsSummary } from "./transactions/transactions-view.ts";

// Charts.
export { type Chart, type ChartMistake, readChart } from "./chart/chart.ts";
export { standaloneChartSvg } from "./chart/chart-file.ts";
export { type ChartDrawing, drawChart } from "./chart/chart-svg.ts";
export { drawHistogram, standaloneHistogramSvg } from "./chart/histogram.ts";
export { chartStyleSheet } from "./chart/style-sheet.ts";
export { axisTitle, chartRows, chartSentence, chartTable, type ChartTable } from "./chart/words.ts";
export { figureTable, shownFigure } from "./state/shown-figure.ts";
