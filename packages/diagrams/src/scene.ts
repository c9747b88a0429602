/** A run as a scene: one moment at a time, with a caption, and what a reader can do to it. */
export { type Instant, spanOf } from "./cluster/clock.ts";
export { countdownsAt } from "./cluster/countdowns.ts";
export { grayLanes } from "./scene/floor/colors.ts";
export type { Floor, FloorSize, Size, Target } from "./scene/floor/floor.ts";
export { areSequences, floorOf, NARROW, sizeOf, stillWidths } from "./scene/floor/floors.ts";
export { focusedOn } from "./scene/focus.ts";
export { labeledRun } from "./scene/labels.ts";
export { hasClock, type Moment, momentAt, momentWords, targetWords } from "./scene/moment.ts";
export { paperScene } from "./scene/paper.ts";
export { playedFor, secondsBetween } from "./scene/pace.ts";
export {
  captionList,
  captionOf,
  floorAttributes,
  pictureLabel,
  stepPicture,
  stillScene,
  stillSteps,
} from "./scene/picture.ts";
export { futureAt } from "./scene/sequence/future.ts";
export { restaged, type Staging, stagingOf, withSameCast, wordedIn } from "./scene/staging.ts";
export {
  type Panel,
  panelAt,
  type Place,
  type SharedStory,
  sharedStory,
} from "./scene/story/shared-story.ts";
export { eventWords } from "./scene/story/event-words.ts";
export type { Step } from "./scene/story/steps.ts";
export { storyOf } from "./scene/story/story.ts";
export { sceneStyleSheet } from "./scene/style-sheet.ts";
export { describeEvent, describeMessage } from "./words/event-details.ts";
export { wordingFor } from "./words/wording.ts";
