/** The released names of `lightcone/notebook/exercises`. This list is frozen: only its paths may change. */
export { answerInFile, mostAnswerBytes } from "../exercises/answer-file.ts";
export {
  assignedSeed,
  countedTries,
  drillScore,
  type DrillTerms,
  type DrillTry,
  plainName,
  solvedVariants,
} from "../exercises/assigned-drill.ts";
export {
  environment,
  exerciseOfTest,
  judgingOrder,
  type Piece,
  testId,
  withTest,
} from "../exercises/environment.ts";
export { feedbackOn, reasonsIn } from "../exercises/feedback.ts";
export { hashOf } from "../exercises/hash.ts";
export {
  checkingOrder,
  failingSeeds,
  isOfLabAnswer,
  labAnswer,
  labOfSlug,
  labSlug,
  type LabTests,
  type SeedChoice,
  suppliedFiles,
} from "../exercises/lab.ts";
export {
  acceptedIn,
  type AssignmentReceipt,
  type Receipt,
  type Receipt1,
  type Receipt2,
  type Receipt3,
  type Receipt4,
  type ReceiptAnswer,
  receiptFormat,
  type ReceiptLabel,
} from "../exercises/receipt.ts";
export {
  passedStages,
  passesAll,
  score,
  type ScoredTask,
  sumOfPoints,
  type TestOutcome,
} from "../exercises/score.ts";
export { judgeWithExcuses, untestedChecks } from "../exercises/untested.ts";
