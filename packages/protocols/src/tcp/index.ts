/** `lightcone/protocols/tcp` */
export { deliveredAtMs, type Line, lineModel, megabitsOver, type Path } from "./line.ts";
export { type Estimate, type RoundTrips, withMinimumTimeout } from "./retransmission-timer.ts";
export { abruptFailure, between, goodbye, halfOpen, oldSegment } from "./scenarios.ts";
export type { Segment } from "./segment.ts";
export type { KeepAlive, Options, Rules, State, Timer, User } from "./state.ts";
export { standard, tcp } from "./tcp.ts";
export { type Receive, textStream } from "./text.ts";
