export { anyDetector } from "./any-detector.ts";
export { chandraToueg, type Message, type State } from "./chandra-toueg.ts";
export type { Rules, Value } from "./rounds.ts";
