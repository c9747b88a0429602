/** The entry point `lightcone/diagrams`: complete SVG files of runs, histories, charts and sweeps. */
export { standaloneChartSvg } from "./chart/chart-file.ts";
export { type Chart, type ChartMistake, readChart } from "./chart/chart.ts";
export { standaloneHistogramSvg } from "./chart/histogram.ts";
export type { HistoryDiagramOptions } from "./history/history-diagram.ts";
export { standaloneHistorySvg } from "./history/history-svg.ts";
export { type Sweep, type SweepMeasure, type SweepReport, sweepReport } from "./shown/sweep.ts";
export type { LayoutOptions } from "./space-time/layout.ts";
export { standaloneSvg } from "./svg/standalone-svg.ts";
export { standaloneTransactionsSvg } from "./transactions/transactions-svg.ts";
