/** Small functions that every layer may import. They are bundled into their users, and have no public entry point. */
export { nameHandler, nameSite } from "./code-names.ts";
export { counted, plainCount, plural } from "./counts.ts";
export { cutText } from "./cut-text.ts";
export { decodedPaths } from "./decoded-paths.ts";
export { escapeHtml } from "./escape-html.ts";
export { escapeId } from "./escape-id.ts";
export { fixedShuffle } from "./fixed-shuffle.ts";
export { groupDigits } from "./group-digits.ts";
export { roundWait } from "./round-wait.ts";
export {
  isBalanced,
  isolated,
  withIsolatesClosed,
  withIsolatesPerLine,
  withoutIsolates,
} from "./isolated.ts";
export { labelParts, type LabelPart } from "./label-parts.ts";
export { listed } from "./listed.ts";
export { closesFence, findFencedBlocks, mapMarkdown, openingMarker } from "./markdown/fences.ts";
export { isObject, isRecord } from "./objects.ts";
export { once } from "./once.ts";
export { absent, PairTable } from "./pair-table.ts";
export { type Sentence, splitComplaint, splitParagraph, toParagraph } from "./paragraphs.ts";
export { type Plain, plainCopy } from "./plain-copy.ts";
export { receiptFileName, type ReceiptSubject, withoutReceiptName } from "./receipt-names.ts";
export {
  attackSeedIn,
  byzantineTimer,
  isAsynchronousModel,
  isBareViolation,
  isRefusalType,
  pauseMsIn,
  readConnectionEnd,
  readPatienceTimer,
  readSite,
  replaceHandler,
  serviceHandler,
  splitAtCells,
  statusIn,
  tableVerdictIn,
  withoutExplorationRemarks,
  withoutNodes,
} from "./released-text.ts";
export { didYouMean, editDistance, nearest } from "./spelling.ts";
export {
  type Area,
  languageMarkOf,
  type Message,
  type MessageArguments,
  type Translation,
  translator,
  type Translator,
  withAreas,
} from "./translator.ts";
export { withPeriod } from "./with-period.ts";
export {
  asEnglish,
  inSeries,
  isPhrase,
  type Phrase,
  phrase,
  type Phrased,
  phraseText,
  recordedText,
} from "./phrases.ts";
export type { Baseline, OpponentSettings, Probe, TaskRules } from "./opponent-settings.ts";
export { inOneLanguage } from "./one-language.ts";
export { dateIn, directionOf, durationIn, isEnglish, listedIn, numberIn } from "./locale.ts";

export { answerMessages } from "./messages/answer.ts";
export { assignmentMessages } from "./messages/assignment.ts";
export { backupMessages } from "./messages/backup.ts";
export { cellMessages } from "./messages/cell.ts";
export { drillMessages } from "./messages/drill.ts";
export { editingMessages } from "./messages/editing.ts";
export { embedMessages } from "./messages/embed.ts";
export { examMessages } from "./messages/exam.ts";
export { exerciseMessages } from "./messages/exercise.ts";
export { failureMessages } from "./messages/failure.ts";
export { feedbackMessages } from "./messages/feedback.ts";
export { figureMessages } from "./messages/figure.ts";
export { gameMessages } from "./messages/game.ts";
export { labMessages } from "./messages/lab.ts";
export { navigationMessages } from "./messages/navigation.ts";
export { offlineMessages } from "./messages/offline.ts";
export { playerMessages } from "./messages/player.ts";
export { questionMessages } from "./messages/question.ts";
export { receiptMessages } from "./messages/receipt.ts";
export { restoreMessages } from "./messages/restore.ts";
export { reviewMessages } from "./messages/review.ts";
export { sceneMessages } from "./messages/scene.ts";
export { shortcutMessages } from "./messages/shortcut.ts";
export { siteMessages } from "./messages/site.ts";
export { slideMessages } from "./messages/slide.ts";
export { textMessages } from "./messages/text.ts";
export { verdictMessages } from "./messages/verdict.ts";
export { versionMessages } from "./messages/version.ts";
export { workMessages } from "./messages/work.ts";
