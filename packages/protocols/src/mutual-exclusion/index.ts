/** Mutual exclusion without a coordinator, based on logical time. */
export { lamportExclusion } from "./lamport.ts";
export { lamportMutants, ricartAgrawalaMutants } from "./mutants.ts";
export { type Asked, exclusion, isEarlier, order, progress } from "./properties.ts";
export { ricartAgrawala, timely } from "./ricart-agrawala.ts";
