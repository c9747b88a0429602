/**
 * The simulator. `defineProtocol` makes a protocol, `systemModel` says what the network and the nodes may do,
 * `simulate` runs one seed, and `sweep` runs many.
 */
export {
  constant,
  empirical,
  exponential,
  type Latency,
  logNormal,
  mixture,
  pareto,
  uniform,
} from "./chance/latency.ts";
export { scripted, type ScriptLine, type ScriptOptions } from "./clients/scripted.ts";
export {
  cleverClients,
  closedLoop,
  openLoop,
  type OperationSource,
  type Workload,
} from "./clients/workload.ts";
export type { RunException } from "./engine/exception.ts";
export { type SimulateOptions } from "./engine/options.ts";
export { type Violation } from "./engine/properties.ts";
export { type Meter, simulate } from "./engine/simulate.ts";
export { type Forgery } from "./engine/world.ts";
export {
  clog,
  corrupt,
  corruptDisk,
  crash,
  type Cut,
  delay,
  drop,
  duplicate,
  type Fault,
  heal,
  isolate,
  lieAboutSync,
  omit,
  partition,
  pause,
  restart,
  skew,
  type StruckFault,
  type Target,
  type When,
} from "./faults/fault.ts";
export {
  type Clocks,
  drifting,
  noClocks,
  ntp,
  offsetClocks,
  perfectClocks,
  stepping,
  type TimeInterval,
  trueTime,
} from "./model/clocks.ts";
export {
  authenticatedByzantine,
  byzantine,
  crashRecovery,
  crashStop,
  type Failures,
  noFailures,
  omission,
} from "./model/failures.ts";
export { type Links, links, lossy, reliable } from "./model/links.ts";
export { steady } from "./model/steady.ts";
export { amnesic, durable, type Storage, torn } from "./model/storage.ts";
export { describeModel, type SystemModel, systemModel } from "./model/system-model.ts";
export {
  asynchronous,
  partiallySynchronous,
  safeRoundMs,
  synchronous,
  type Timing,
  unknownBounds,
} from "./model/timing.ts";
export { type Assumptions, type Conditions } from "./protocol/assumptions.ts";
export { defineRole } from "./protocol/define-role.ts";
export { defineProtocol } from "./protocol/define-protocol.ts";
export { type Delay } from "./protocol/delay.ts";
export { type Effect, type Effects, effects, type Outcome } from "./protocol/effects.ts";
export {
  type Always,
  type EventView,
  type Eventually,
  type Monitor,
  type NodeView,
  type OnStep,
  type Properties,
} from "./protocol/property-types.ts";
export {
  type Context,
  type MessageContext,
  type NodeId,
  type Protocol,
  type Request,
  type RequestContext,
  type Step,
  type TimerContext,
} from "./protocol/protocol.ts";
export { areDistinct, isMajority } from "./protocol/quorum.ts";
export { type Signature } from "./protocol/signature.ts";
export { type EndedBy, type Metrics, Run, type WorldView } from "./runs/run.ts";
export { causalPast, happensBefore, lightCone, type LightCone } from "./trace/causality.ts";
export type * from "./trace/execution.ts";
export { type ExecutionLimits, executionOf } from "./trace/execution-of.ts";
export { type HistoryEvent } from "./trace/history.ts";
export { readExecution } from "./trace/read-execution.ts";
export { storyOf } from "./trace/story.ts";
export { type Sight } from "./trace/view.ts";
export type { DrawnMessage, MainView, MessageTest, PictureOptions } from "./views/picture-options.ts";
export type { Move } from "./views/moves.ts";
export type { Goal, GoalFaults, PlayStep, SecondRound } from "./views/goal.ts";
export type { SceneCall } from "./views/scene-calls.ts";
export type { SceneEvent } from "./views/scene-event.ts";
export type { SceneFault } from "./views/scene-faults.ts";
export type * from "./views/state-view.ts";
export { Mistake } from "./values/mistake.ts";
export { harshFaults, type HarshKind, type HarshOptions } from "./faults/harsh.ts";
export { chaosThenCalm, type PlanOptions, randomFaults } from "./faults/random-plan.ts";
export {
  type Inbox,
  inRounds,
  type RoundAlgorithm,
  type RoundMessage,
  type RoundState,
} from "./protocol/rounds.ts";
export { compare, indistinguishable, type RunComparison } from "./runs/compare.ts";
export { runOf } from "./runs/exceptions.ts";
export { type Edit, fork, input, type MessageName, swap } from "./runs/fork.ts";
export { type Caption, guided } from "./runs/guided.ts";
export type { CaptionEvent } from "./views/caption-event.ts";
export { type Difference, optionsOf, replay, selfCheck } from "./runs/replay.ts";
export { toChromeTrace } from "./exports/chrome-trace.ts";
export { historyFromJson, historyToJson } from "./exports/history.ts";
export { type JepsenOptions, toJepsenEdn } from "./exports/jepsen.ts";
export { fromJsonLines, toJsonLines } from "./exports/json-lines.ts";
export { toShiViz } from "./exports/shi-viz.ts";
export { adjacency, complete, grid, line, ring, type Topology, tree } from "./model/topology.ts";
export { type Coverage } from "./sweep/coverage.ts";
export { type Distribution, mean, quantile } from "./sweep/distribution.ts";
export { type Interval, quantileInterval, shareInterval } from "./sweep/intervals.ts";
export { merge, type Summary, type Tally } from "./sweep/summary.ts";
export { summaryFromJson, summaryToJson } from "./sweep/summary-json.ts";
export { sweep, type SweepRange } from "./sweep/sweep.ts";

// Random draws for models that are computed without a run. They work like the kernel's own.
export { sampler } from "./chance/latency.ts";
export { draw, stream, type Stream } from "./chance/random.ts";

// Mathematical functions that give the same result in every JavaScript engine.
export { exp } from "./arithmetic/exponential.ts";
export { log } from "./arithmetic/logarithm.ts";
export { normalQuantile } from "./arithmetic/normal.ts";
export { pow } from "./arithmetic/power.ts";
