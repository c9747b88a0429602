/** The released names of `lightcone/runtime/division`. This list is frozen: only its paths may change. */
export type { Crew, Helper } from "../division/crew.ts";
export { type DividedOptions, executeDivided, type WorkProgress } from "../division/execute-divided.ts";
export type { PoolWorker, WorkerPool } from "../division/worker-pool.ts";
