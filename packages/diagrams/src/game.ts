/** The notation of moves, and what the rules in `games` read from a scene. */
export type { StoredGoal } from "@lightcone/simulation/parts";
export { type Action, editFor, endingAt } from "./cluster/actions.ts";
export { counts, isOffLink } from "./game/allowed-faults.ts";
export { notate, notation } from "./game/notation.ts";
export type { Thing } from "./game/things.ts";
export { translatedMessage, translatedName } from "./game/translated-name.ts";
export { drawnServers, isLinkDrawn, undrawnFlights } from "./scene/drawn.ts";
export { operationWords } from "./scene/part-words.ts";
export { isOfClient } from "./scene/speech.ts";
export type { Change, Turn } from "./scene/story/change.ts";
export { isSettled } from "./scene/story/ending.ts";
export { messageWords } from "./scene/story/event-words.ts";
export type { Story } from "./scene/story/story.ts";
export { isRecord } from "./words/inspect.ts";
export { nodeName } from "./words/message.ts";
