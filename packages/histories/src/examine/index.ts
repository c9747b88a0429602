/** The check of a history file, from its text to a report in words. `lightcone/checkers/examine` publishes a few of these names. */
export { examine, stoppedReport } from "./examine.ts";
export { type Entry, entryOf, jsonOf, statusOf } from "./json.ts";
export {
  type DataType,
  dataTypes,
  defaultLevel,
  type ExamineOptions,
  type Level,
  levelNames,
  type WorkloadName,
  workloadNames,
} from "./options.ts";
export { printable } from "./phrases.ts";
export type * from "./report.ts";
export { reportLine, reportText, totalsOf } from "./text.ts";
export { partOfReport, type ReportWords, wordsOf } from "./words.ts";
export { isUntested } from "./workloads/check.ts";
export { strongLevels } from "../transactions/levels.ts";
