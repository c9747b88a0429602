/** What `loadService` needs besides the globals of cells. */
export { type Access, type FreeName, rewriteFreeNames, type Rewriting } from "./compile/free-names.ts";
export { running, runningIfAny, unsupported } from "./running.ts";
export { dateFields } from "./web/date.ts";
export { CustomEvent, Event, EventTarget } from "./web/events.ts";
export type { Platform } from "./web/platform.ts";
export { defineHidden } from "./web/tags.ts";
export { writtenTimes } from "./written-times.ts";
