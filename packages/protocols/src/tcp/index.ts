/** `lightcone/protocols/tcp` */
export { type Congestion, initialWindow } from "./congestion.ts";
export { type BrokenInTime, type BrokenTcp, mutants, mutantsInTime } from "./mutants.ts";
export { deliveredAtMs, type Line, lineModel, megabitsOver, type Path } from "./line.ts";
export * from "./properties.ts";
export { type Estimate, type RoundTrips, withMinimumTimeout } from "./retransmission-timer.ts";
export { abruptFailure, between, fastRetransmit, goodbye, halfOpen, oldSegment } from "./scenarios.ts";
export { type Scene, stage } from "./scene.ts";
export { type Bytes, type Segment } from "./segment.ts";
export {
  type KeepAlive,
  type Options,
  type Phase,
  type Rules,
  type State,
  type Timer,
  type User,
} from "./state.ts";
export { standard, tcp } from "./tcp.ts";
export { type Part, type Receive, type Receiver, textStream } from "./text.ts";
