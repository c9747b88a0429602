/**
 * Examines the text of a history file: reads it, recognizes its data type, checks it, and puts the result into words.
 * The command `check-history` and the page that checks files are both built on it.
 *
 * @example
 * const recorded = `{:process 0, :type :invoke, :f :read, :value nil}
 * {:process 0, :type :ok, :f :read, :value 0}`;
 * wordsOf(examine(recorded, { file: "history.edn" })).verdict;
 */
export {
  type CheckedReport,
  type Choice,
  type DataType,
  type Entry,
  examine,
  type ExamineHooks,
  type ExamineOptions,
  type ExamineProgress,
  type KeyResults,
  type Report,
  type ReportOutcome,
  reportText,
  type ReportWords,
  type Source,
  type StoppedReport,
  type UnclearReport,
  type UnreadableReport,
  wordsOf,
  type WorkloadCheck,
  type WorkloadName,
  type WorkloadResults,
} from "@lightcone/histories/examine";
