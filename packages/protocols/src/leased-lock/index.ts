export { fencing, leasedLock, mutualExclusion, type State } from "./leased-lock.ts";
export type { Message, Options } from "./messages.ts";
export { largestToken, type Storage } from "./storage.ts";
