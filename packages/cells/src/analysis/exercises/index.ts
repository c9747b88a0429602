/** Entry point for exercises. It does not include the parser. */
export {
  getVisibleSources,
  parseTestId,
  orderForJudging,
  toTestId,
  insertTest,
  type Piece,
} from "./environment.ts";
export { listReasons, rankReasons, selectFeedback } from "./feedback.ts";
export { type Pattern, selectProbes, toPattern } from "./pattern.ts";
export { hasCode, listPresumedCode } from "./presumed-code.ts";
export { hashText } from "./hash.ts";
export {
  findAcceptedAnswer,
  receiptFormat,
  type Receipt,
  type Receipt1,
  type Receipt2,
  type Receipt3,
  type Receipt4,
  type AssignmentReceipt,
  type ReceiptAnswer,
  type ReceiptLabel,
} from "./receipt.ts";
export {
  orderStages,
  collectFailingSeeds,
  isOfLabAnswer,
  labAnswer,
  parseLabSlug,
  toLabSlug,
  listSuppliedFiles,
  type LabTests,
  type SeedChoice,
} from "./lab.ts";
export { readAnswerFile, mostAnswerBytes } from "./answer-file.ts";
export {
  breaksPlainRun,
  countPassedStages,
  earnsPartialPoints,
  passesAll,
  scoreAnswer,
  sumPoints,
  tallyChecks,
  type ScoredCheck,
  type ScoredTask,
  type TestOutcome,
} from "./score.ts";
export {
  deriveAssignedSeed,
  selectCountedTries,
  scoreDrill,
  normalizeName,
  countSolvedVariants,
  type DrillTerms,
  type DrillTry,
} from "./assigned-drill.ts";
