/** The released names of `lightcone/diagrams/executions`. This list is frozen: only its paths may change. */
export { causesOf, participantName } from "@lightcone/checkers/causes";
export {
  causalFuture,
  causalPast,
  type EventKind,
  type Execution,
  type ExecutionEnvelope,
  type ExecutionEvent,
  type ExecutionFault,
  type ExecutionTimer,
  type ExecutionViolation,
  type Fate,
  lightCone,
  type LightCone,
  readExecution,
  toShiViz,
  type Value,
} from "@lightcone/simulation";
export type { EventAddress, OpenQuestion, RunAddress } from "@lightcone/simulation/parts";
export { comparison, type Comparison } from "../comparison.ts";
export { type Cone, coneOf, type Members } from "../cone.ts";
export { changeOf, fieldsIn, type StateField } from "../debug/fields.ts";
export { firstFailure, indexIn, type OpenedRun, readOpenedRun, type RunFailure } from "../debug/open.ts";
export { requestIn, requestsOf } from "../debug/requests.ts";
export { type NodeNow, worldAfter } from "../earlier-releases.ts";
export { type FaultCode, faultCode } from "../fork/code.ts";
export {
  delayOf,
  describeFault,
  type Disturbable,
  disturbableAt,
  type ForkEdit,
  onMessage,
  onNode,
} from "../fork/edits.ts";
export {
  type Difference,
  type Differences,
  type Fork,
  forkQuestion,
  type ForkQuestion,
  noDifferences,
  readForkAnswer,
  type Refusal,
  type Weakening,
} from "../fork/fork.ts";
export {
  findPointOfNoReturn,
  type PointOfNoReturn,
  pointSentence,
  type SeedsQuestion,
} from "../fork/no-return.ts";
export { overlaid, type Overlaid } from "../fork/overlaid.ts";
export { overlaySvg } from "../fork/overlay-svg.ts";
export { sharedViewSentence } from "../fork/shared-view.ts";
export { differenceSentence, forkSentence, verdictSentences } from "../fork/words.ts";
export { type Overview, overviewOf } from "../space-time/density.ts";
export type {
  Arrow,
  Axis,
  CutMark,
  DensityMark,
  Drawing,
  EventMark,
  Fold,
  Label,
  Lane,
  Orientation,
  Point,
  RoleMark,
  Stabilization,
  Stretch,
  Tick,
  TimerMark,
  TimerOutcome,
} from "../space-time/drawing.ts";
export {
  type Hidden,
  layOut,
  type Layout,
  type LayoutOptions,
  messageTypes,
  type MessageTypes,
} from "../space-time/layout.ts";
export { eventBy, latestBy, stepFrom, type Traveler, travelersAt } from "../space-time/moment.ts";
export { momentAt, position } from "../space-time/scale.ts";
export { draw, type DrawOptions, spaceTime } from "../space-time/space-time.ts";
export { wholeOf } from "../space-time/window.ts";
export { anchored, aroundWindow, zoomRange } from "../space-time/zoom.ts";
export { type RoleLabel, roleLabelOf } from "../state/role-label.ts";
export { statePicture } from "../state/state-picture.ts";
export { viewAt } from "../state/view-at.ts";
export type { Attributes, SvgElement, SvgTag } from "../svg/element.ts";
export { headerSvg } from "../svg/header.ts";
export { legendOf } from "../svg/legend.ts";
export { overviewSvg } from "../svg/overview.ts";
export { renderSvg } from "../svg/render-svg.ts";
export { standaloneSvg } from "../svg/standalone-svg.ts";
export { nodeClass, styleSheet } from "../svg/style-sheet.ts";
export { sketchSvg, svg } from "../svg/svg.ts";
export { cutSentence } from "../words/cut.ts";
export { duration } from "../words/duration.ts";
export { envelopeSentence } from "../words/envelope.ts";
export { type Handler, handlerOf } from "../words/handler.ts";
export { type Letter, letterOf, lettersAt } from "../words/letter.ts";
export { sentence } from "../words/sentence.ts";
export { type Change, stateChange } from "../words/state-change.ts";
export { stoppedSentence } from "../words/stopped.ts";
export { table, type Table } from "../words/table.ts";
export { type Field, fieldsAround } from "../words/world.ts";
