/** Reliable delivery over unreliable links, and the end-to-end argument. */
export { arrives, type Check, faithful, fileTransfer, type Place, timesCarried } from "./file-transfer.ts";
export { costOfEndToEnd, costOfHopRetries, damagedWithoutEnds } from "./hop-costs.ts";
export { complete, hops, intact, transmissionsOf } from "./hops.ts";
export {
  fileTransferMutants,
  forgetfulRouters,
  hopMutants,
  stopAndWaitMutants,
  workQueueMutants,
} from "./mutants.ts";
export { alternatingBit, everything, inOrder, stopAndWait, transmissionsPerItem } from "./stop-and-wait.ts";
export {
  allDone,
  kept,
  type Message,
  once,
  remember,
  type Work,
  type Worker,
  workQueue,
} from "./work-queue.ts";
