/** A run as a cluster: its nodes, messages and timers at one instant, and the reader's changes to them. */
export { type Action, editFor, endingAt, editsBefore, guest, keepsPast } from "./cluster/actions.ts";
export { type Instant, instantAfter, instantAt, paceAt, spanOf } from "./cluster/clock.ts";
export { type Floor, floorOf, placeFlights, type Seat } from "./cluster/floor.ts";
export { readOperation, suggestedOperations } from "./cluster/operations.ts";
export {
  type Drops,
  type Link,
  type Member,
  messageKey,
  type Scene,
  sceneAt,
  sceneSentence,
} from "./cluster/scene.ts";
