/** Reliable delivery over unreliable links, and the end-to-end argument. */
export { type Check, fileTransfer, timesCarried } from "./file-transfer.ts";
export { costOfEndToEnd, costOfHopRetries } from "./hop-costs.ts";
export { hops } from "./hops.ts";
export { alternatingBit, stopAndWait } from "./stop-and-wait.ts";
export { type Message, remember, type Work, type Worker, workQueue } from "./work-queue.ts";
