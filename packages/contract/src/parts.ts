/** The small schemas that the sandbox's messages and the recordings contain too. */
export { baseline } from "./baseline.ts";
export { eventPlace, printedText, prints } from "./prints.ts";
export { probe } from "./probe.ts";
export { caller, failedEvent, handlerError } from "./thrown.ts";
