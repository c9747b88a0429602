/** The released names of `lightcone/diagrams/cluster`. This list is frozen: only its paths may change. */
export { type Action, editFor, endingAt, guest, keepsPast } from "../cluster/actions.ts";
export { type Instant, instantAfter, instantAt, spanOf } from "../cluster/clock.ts";
export { type Floor, floorOf, placeFlights, type Seat } from "../cluster/floor.ts";
export { type Drops, type Link, type Member, messageKey, type Scene, sceneAt } from "../cluster/scene.ts";
export {
  editsBefore,
  paceAt,
  readOperation,
  sceneSentence,
  suggestedOperations,
} from "../earlier-releases.ts";
