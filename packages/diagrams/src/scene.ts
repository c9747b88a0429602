/** A run as a scene: one moment at a time, with a caption, and what a reader can do to it. */
export { type Instant, instantAt, spanOf } from "./cluster/clock.ts";
export { countdownsAt } from "./cluster/countdowns.ts";
export { grayLanes } from "./scene/floor/colors.ts";
export type { Floor, FloorSize, Size, Target } from "./scene/floor/floor.ts";
export { areSequences, floorOf, NARROW, sizeOf, stillWidths } from "./scene/floor/floors.ts";
export { contains } from "./scene/floor/marks.ts";
export { focusedOn } from "./scene/focus.ts";
export { labeledRun } from "./scene/labels.ts";
export { hasClock, type Moment, momentAt, momentWords, targetWords } from "./scene/moment.ts";
export { playedFor, secondsBetween } from "./scene/pace.ts";
export { paperScene } from "./scene/paper.ts";
export {
  captionList,
  captionOf,
  floorAttributes,
  pictureLabel,
  stepPicture,
  stillScene,
  stillSteps,
} from "./scene/picture.ts";
export { factsIn } from "./scene/sequence/facts.ts";
export { futureAt } from "./scene/sequence/future.ts";
export { arrowLabel } from "./scene/sequence/messages.ts";
export { clusterOf, restaged, type Staging, stagingOf, withSameCast, wordedIn } from "./scene/staging.ts";
export { eventWords, messageName } from "./scene/story/event-words.ts";
export {
  type Panel,
  panelAt,
  type Place,
  type SharedStory,
  sharedStory,
} from "./scene/story/shared-story.ts";
export type { Step } from "./scene/story/steps.ts";
export { storyOf } from "./scene/story/story.ts";
export { sceneStyleSheet } from "./scene/style-sheet.ts";
export { describeEvent, describeMessage } from "./words/event-details.ts";
export { messageType } from "./words/message.ts";
export { phrasing } from "./words/phrasing.ts";
export { brief } from "./words/visible.ts";
export { numbered, wordingFor } from "./words/wording.ts";
