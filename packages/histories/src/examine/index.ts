/** The check of a history file, from its text to a report in words. Every name here is public, as `lightcone/checkers/examine`. */
export { examine, stoppedReport } from "./examine.ts";
export { type Entry, entryOf, jsonOf, type Run, statusOf } from "./json.ts";
export {
  consistencyModelNames,
  type DataType,
  dataTypes,
  defaultLevel,
  type ExamineOptions,
  isTransactional,
  type Level,
  levelNames,
  type TransactionType,
  transactionTypes,
  type WorkloadName,
  workloadNames,
} from "./options.ts";
export { printable } from "./phrases.ts";
export type * from "./report.ts";
export { reportLine, reportText, totalsOf } from "./text.ts";
export { type Mark, type OrderWords, partOfReport, type ReportWords, wordsOf } from "./words.ts";
export { isUntested } from "./workloads/check.ts";
export { type StrongLevel, strongLevels } from "../transactions/levels.ts";
