/** The released names of `lightcone/runtime`. This list is frozen: only its paths may change. */
export { isCourseModule } from "@lightcone/notebook/module-names";
export { type Attempt, attemptChain } from "../division/attempt-chain.ts";
export type { Crew, Helper } from "../division/crew.ts";
export { type DividedOptions, executeDivided, type WorkProgress } from "../division/execute-divided.ts";
export { type Reached, reachWork } from "../division/reach-work.ts";
export type { Answer, Divide, Member, Part, Pending, Round, Work } from "../division/work.ts";
export type { PoolWorker, WorkerPool } from "../division/worker-pool.ts";
export { executeChain, type Host } from "../execute-chain.ts";
export { inspect } from "../inspect/inspect.ts";
export type { Describer, Exports, Library, Meter, RunEvents, Script } from "../library.ts";
export { prelude, type Prelude } from "../realm/prelude.ts";
export type { Realm } from "../realm/realm.ts";
export type {
  Ask,
  Caller,
  CellError,
  CellResult,
  CellSource,
  EventPlace,
  FailedEvent,
  Level,
  LongLoop,
  Output,
  Prints,
  RunRequest,
  Shown,
} from "../result.ts";
export { transpile, type Transpiled, type TranspileResult } from "../transpile.ts";
export {
  openWarmRealm,
  openWarmRealm as openStanding,
  type WarmRealm,
  type WarmRealm as Standing,
} from "../warm-realm.ts";
