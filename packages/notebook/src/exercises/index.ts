/** Entry point for exercises. It does not include the parser. */
export { environment, exerciseOfTest, judgingOrder, testId, withTest, type Piece } from "./environment.ts";
export { feedbackOn, reasonsIn } from "./feedback.ts";
export { hashOf } from "./hash.ts";
export {
  acceptedIn,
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
  checkingOrder,
  failingSeeds,
  isOfLabAnswer,
  labAnswer,
  labOfSlug,
  labSlug,
  suppliedFiles,
  type LabTests,
  type SeedChoice,
} from "./lab.ts";
export { answerInFile, mostAnswerBytes } from "./answer-file.ts";
export {
  passedStages,
  passesAll,
  score,
  sumOfPoints,
  tally,
  type ScoredTask,
  type TestOutcome,
} from "./score.ts";
export {
  assignedSeed,
  countedTries,
  drillScore,
  plainName,
  solvedVariants,
  type DrillTerms,
  type DrillTry,
} from "./assigned-drill.ts";
