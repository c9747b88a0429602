/**
 * Entry point for tools that build on the kernel or run the same handlers under other rules, above all the checkers.
 * Learners only need `index.ts`.
 */
export { builtInClient } from "./clients/client.ts";
export { followScript, type Script, scriptOf, withEntries } from "./clients/scripted.ts";
export { checkWorkload, clientNames } from "./clients/workload.ts";
export {
  callAt,
  changesItsInput,
  describeHandler,
  draftAdvice,
  checkStep,
  handlerMissing,
  impure,
  impureHandler,
  unknownNode,
} from "./engine/handler-mistakes.ts";
export {
  reportedPrints,
  reportPrint,
  runningStep,
  setExploredStep,
  withoutPrints,
} from "./engine/printing.ts";
export { culpritOf, noExceptions } from "./engine/exception.ts";
export {
  describeException,
  isSameException,
  type Thrown,
  thrownOf,
  untilException,
} from "./runs/exceptions.ts";
export {
  capturePrints,
  type Echo,
  describePrints,
  type Print,
  type Prints,
  printsOf,
} from "./runs/prints.ts";
export { type SoFar, simulateUntil } from "./engine/simulate.ts";
export { knownMessages, readVersions, type Versions } from "./engine/versions.ts";
export { checkModel } from "./model/system-model.ts";
export { neighborsUnder } from "./model/topology.ts";
export { missingAssumptions } from "./protocol/assumptions.ts";
export { checkProtocol } from "./protocol/define-protocol.ts";
export { type AnyProtocol, type Tagged } from "./protocol/protocol.ts";
export { DEFAULT_SEED } from "./engine/options.ts";
export { hasLoadedDraw, loadedSeeds } from "./engine/live/loaded-dice.ts";
export {
  asLive,
  isLive,
  resumedAtIn,
  type Surroundings,
  surroundingsOf,
  withSurroundings,
} from "./protocol/live.ts";
export { CONNECT_TIMEOUT_MS, type ConnectionEnd } from "./engine/live/connections.ts";
export { type LiveRun, liveRun, type NodeReports } from "./engine/live/live-run.ts";
export { describeServices, factGapsIn } from "./sweep/facts-and-errors.ts";
export { httpText, isIdleTimer, serviceTimerText, timerDeedOf, timerKindOf } from "./trace/live-story.ts";
export type { Untyped } from "./values/untyped.ts";
export { nameNodes } from "./protocol/node-names.ts";
export { signaturesIn } from "./protocol/signature.ts";
export { canonicalText, Digest, flawOfArray, freezeValue } from "./values/canonical.ts";
export { sceneEvents } from "./views/scene-event.ts";
export type { RunWarning } from "./views/appearance.ts";
export { readView } from "./views/read-view.ts";
export { type Allowed, allowedBy } from "./views/allowed.ts";
export { casesOf, writtenCases } from "./views/cases.ts";
export { goalWithChecks } from "./views/checked-goal.ts";
export { type CheckFailure, type CheckResult, listChecks, resultsOf } from "./views/checks.ts";
export { unansweredIn } from "./views/answers.ts";
export type { GeneratedRequest, Limits, Scenarios } from "./views/scenarios.ts";
export type { SceneFault } from "./views/scene-faults.ts";
export { endOfRun } from "./views/narration.ts";
export type { HandlerError, RouteErrors } from "./trace/trace.ts";
export { type Interceptor, type SentMessage, UnseenRun } from "./engine/unseen-run.ts";
export { chooseNode, isRedirect } from "./clients/redirect.ts";
export type { Ending, Repeats, Rest } from "./clients/workload.ts";
export { type Draws, drawsOf, shuffled } from "./faults/random-plan.ts";
export { deferRun } from "./runs/defer-run.ts";
export { shownRunOf } from "./trace/shown-run.ts";
export type { StoredGoal } from "./views/goal.ts";
export { guest, guestPatienceMs } from "./clients/guests.ts";
export type { StoredAction, StoredMove } from "./views/moves.ts";
export { withPhrases } from "./views/phrased.ts";
export { withAppearance } from "./views/with-appearance.ts";
export { groupDigits, nearest } from "@lightcone/base";
export { clockless } from "./engine/contexts.ts";
export { isRecord } from "./values/is-record.ts";
export { refuseNode, requireNumber, truth } from "./values/mistake.ts";
export { delayRules } from "./protocol/delay.ts";
export { algorithmParts } from "./protocol/rounds.ts";
export {
  checkedOptions,
  checkRules,
  eachItem,
  eachValue,
  type Rules as OptionRules,
  refuseExtraOptions,
} from "./values/options.ts";
export {
  orInfinity,
  positive,
  type Range,
  requireRanges,
  share,
  shareBelowOne,
  whole,
  zeroOrMore,
} from "./values/ranges.ts";
export {
  type EventAddress,
  type OpenQuestion,
  type RunAddress,
  type Origin,
  originOf,
  withOrigin,
} from "./runs/origin.ts";
export { failurePictureOf } from "./trace/picture-of.ts";
export { hasIdentity } from "./values/identity.ts";
export { valueAt } from "./values/value-at.ts";
export { withHeartbeat } from "./trace/heartbeat.ts";
export { rememberFailedStep } from "./engine/stopped-runs.ts";
export {
  coverageOf,
  isCutOff,
  emptyCoverage,
  type FaultPlan,
  kindOfOperation,
  mergeCoverage,
} from "./sweep/coverage.ts";
export {
  describeCoverage,
  describeCutOff,
  gapsIn,
  gapsOfSweep,
  undecidedIn,
} from "./sweep/coverage-words.ts";
export { sharedClasses } from "./runs/shared-classes.ts";
export type { FaultKind } from "./faults/fault.ts";
export { middleOfBin } from "./sweep/bins.ts";
export { meanInterval } from "./sweep/intervals.ts";
export { addRun, emptySummary, type RunReport } from "./sweep/summary.ts";
export { linksOf } from "./trace/execution-links.ts";
export { endOf, isCut, throwingEvent } from "./trace/end-of-run.ts";
export { keepsPast } from "./trace/keeps-past.ts";
export { heldUntil, isBetween, medianDelay, severs } from "./trace/links-and-cuts.ts";
export { type TimerEnd, timerEnds, type TimerOutcome } from "./trace/timer-ends.ts";
export { defaultRoleAndTerm } from "./views/default-role.ts";
export { packExecution } from "./trace/packed/packed-execution.ts";
export type { Appearance } from "./views/appearance.ts";
export type { PackedExecution } from "./trace/packed/packed-execution.ts";
export type { Published } from "./sweep/published.ts";
