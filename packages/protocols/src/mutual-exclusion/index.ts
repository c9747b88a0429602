/** Mutual exclusion without a coordinator, based on logical time. */
export { lamportExclusion } from "./lamport.ts";
export { ricartAgrawala } from "./ricart-agrawala.ts";
