/** Failure detectors, their classes, and their quality of service. */
export {
  type Accuracy,
  classesOf,
  type Completeness,
  type DetectorClass,
  objectionsTo,
  properties,
} from "./classes.ts";
export { heartbeat, suspect, trust } from "./heartbeat.ts";
export { nfdS } from "./nfd-s.ts";
export { type Quality, qualityOf, type Setting } from "./nfd-s-quality.ts";
export { phiAccrual } from "./phi-accrual.ts";
export { mistakesIn, type Output, type Suspicion, type Suspicions, suspicionsOf } from "./suspicions.ts";
export { swim } from "./swim.ts";
