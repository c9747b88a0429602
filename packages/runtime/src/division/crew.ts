/** The earlier names of a pool and its methods. */
import type { PoolWorker, WorkerPool } from "./worker-pool.ts";
import type { Answer } from "./work.ts";

/** @deprecated Use `WorkerPool`. */
export type Crew = Omit<WorkerPool, "acquire"> & { hire(answers: readonly Answer[]): Helper };

/** @deprecated Use `PoolWorker`. */
export type Helper = Omit<PoolWorker, "release"> & { dismiss(): void };

export const poolOf = (crew: Crew): WorkerPool => ({
  size: crew.size,
  attempt: (answers) => crew.attempt(answers),
  acquire(answers) {
    const helper = crew.hire(answers);
    return {
      compute: (from, count) => helper.compute(from, count),
      ...(helper.play && { play: helper.play.bind(helper) }),
      release: () => helper.dismiss(),
    };
  },
});
