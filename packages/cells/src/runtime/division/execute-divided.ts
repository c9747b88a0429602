import type { CellResult } from "../result.ts";
import type { WorkerPool, PoolWorker } from "./worker-pool.ts";
import { runTeam } from "./team.ts";
import type { Answer, Pending } from "./work.ts";

/** The progress of a work, with its newest parts. The works of a chain are numbered from 0. */
export type WorkProgress = {
  readonly work: number;
  readonly count: number;
  readonly done: number;
  /** The result of the newest parts, as the library writes it. Merged with the earlier texts, it gives the result so far. */
  readonly text: string;
  /** The events that this work has spent. */
  readonly events: number;
};

export type DividedOptions = {
  /** The budget of the chain, in simulated events. */
  readonly budget: number;
  readonly onWork?: (progress: WorkProgress) => void;
  /** The approximate number of events that a helper spends on each set of parts. Smaller sets report progress more often. */
  readonly eventsPerPart?: number | undefined;
};

/** A work is divided into at most this many sets of parts, because their results are kept until the end. */
const mostSets = 256;

/**
 * Runs a chain and divides its long works among a pool. All workers run the same chain. The first attempt ends when a
 * work takes long. Helpers run the chain to the same point and compute parts of the work. Then the chain runs again,
 * and the work has an answer. The result equals that of `executeChain`, whatever the size of the pool.
 */
export async function executeDivided(pool: WorkerPool, options: DividedOptions): Promise<CellResult> {
  const answers: Answer[] = [];
  for (;;) {
    const { result, pending } = await pool.attempt(answers);
    if (pending === null) return result;
    while (answers.length < pending.work) answers.push("here"); // short works, which each attempt does itself
    const earlier = answers.slice();
    answers.push(
      await (pending.isForTeam ? runTeam(pool, earlier) : divideWork(pending, pool, earlier, options)),
    );
  }
}

function divideWork(
  pending: Pending,
  pool: WorkerPool,
  answers: readonly Answer[],
  { budget, onWork, eventsPerPart = 100_000 }: DividedOptions,
): Promise<Answer> {
  const { work, count } = pending;
  const size = estimateBatchSize(pending, eventsPerPart, pool.size);
  const texts = [pending.text];
  let { done, events } = pending;
  let next = done;
  const report = (text: string) => onWork?.({ work, count, done, text, events });
  report(pending.text);

  return new Promise((resolve, reject) => {
    const helpers = Array.from({ length: Math.min(pool.size, Math.ceil((count - done) / size)) }, () =>
      pool.acquire(answers),
    );
    let isOver = false;
    const releaseAll = () => {
      if (!isOver) for (const helper of helpers) helper.release();
      isOver = true;
    };
    const end = (answer: Answer) => {
      releaseAll();
      resolve(answer);
    };
    const fail = (reason: unknown) => {
      releaseAll();
      reject(reason as Error);
    };
    const goOn = async (helper: PoolWorker): Promise<void> => {
      while (next < count && !isOver) {
        const from = next;
        const parts = Math.min(size, count - from);
        next += parts;
        const part = await helper.compute(from, parts);
        if (isOver) return;
        if (part.kind === "failed") return end("here");
        events += part.events;
        if (part.kind === "exhausted" || events > budget) return end({ texts, events });
        texts.push(part.text);
        done += parts;
        report(part.text);
        if (done === count) end({ texts, events });
      }
    };
    for (const helper of helpers) goOn(helper).catch(fail);
  });
}

/**
 * The number of parts that a helper computes at a time, estimated from the cost of the first parts, so that every
 * helper gets some.
 */
function estimateBatchSize({ count, done, events }: Pending, eventsPerPart: number, helpers: number): number {
  const left = count - done;
  const wanted = Math.ceil((eventsPerPart * done) / Math.max(1, events));
  return Math.max(1, Math.ceil(left / mostSets), Math.min(wanted, Math.ceil(left / helpers)));
}
