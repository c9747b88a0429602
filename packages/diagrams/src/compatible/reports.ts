/** The released names of `lightcone/diagrams/reports`. This list is frozen: only its paths may change. */
export {
  type CheckedReport,
  type Choice,
  dataTypes,
  decodeText,
  defaultLevel,
  entryOf,
  examine,
  type ExamineOptions,
  type ExamineProgress,
  jsonOf,
  levelNames,
  printable,
  type Report,
  stoppedReport,
  strongLevels,
  wordsOf,
  workloadNames,
} from "@lightcone/histories/examine";
export { standaloneProcessesPage } from "../processes/page.ts";
export type { ProcessTrace, TracedFault, TracedMessage, TracedOperation } from "../processes/trace.ts";
export { standaloneChecksPage } from "../report/checks-page.ts";
export { reportTitle, reportTotals, standaloneReportPage } from "../report/report-page.ts";
export { reportGist, reportView, type ReportViewOptions } from "../report/report-view.ts";
export { readShownReport } from "../shown/report.ts";
