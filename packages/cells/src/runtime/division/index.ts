/** Entry point for code that divides work but runs no cells itself. It does not include the parsers. */
export type { WorkerPool, PoolWorker } from "./worker-pool.ts";
export { type DividedOptions, executeDivided, type WorkProgress } from "./execute-divided.ts";
