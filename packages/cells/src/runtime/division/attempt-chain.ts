import { countConsoleCalls } from "../console.ts";
import { type Host, runChain, type RunningChain } from "../execute-chain.ts";
import type { CellResult, RunRequest } from "../result.ts";
import type { Answer, Pending, Work } from "./work.ts";

/**
 * The result of a chain. If long work must continue elsewhere, the result has only the outputs so far, and `pending`
 * describes the work.
 */
export type Attempt = { readonly result: CellResult; readonly pending: Pending | null };

/**
 * Work starts in the cell's own worker. After this many events it is divided among other workers. That is about a tenth
 * of a second, longer than it takes to start workers. It is a number of events, because the time would differ from run
 * to run.
 */
export const handOverAfter = 100_000;

/**
 * Runs a chain with the given answers for its works. If a work without an answer takes long, the attempt ends. When the
 * answer is known, the chain runs again and reaches the same point, because it is deterministic.
 */
export function attemptChain(
  request: RunRequest,
  host: Host,
  answers: readonly Answer[],
  handOver: number = handOverAfter,
): Attempt {
  let pending: Pending | null = null;
  const result = runChain(request, host, answers, (running, work, place) =>
    (work.join ? beginWhole : begin)(
      running,
      work,
      handOver,
      (left) => (pending = { work: place, count: work.count, ...left }),
    ),
  );
  return { result, pending };
}

type Leave = (left: Omit<Pending, "work" | "count">) => void;

/** Starts a work that a team could do. If it takes long, calls `leave` and ends the chain. */
function beginWhole<Result>(
  running: RunningChain,
  work: Work<Result>,
  handOver: number,
  leave: Leave,
): Result {
  const { budget, suspend, spendFrom } = running;
  const before = budget.spent();
  const calls = countConsoleCalls();
  spendFrom({
    spend(more, status) {
      budget.spend(more, status);
      const events = budget.spent() - before;
      if (events < handOver || countConsoleCalls() !== calls) return;
      leave({ done: 0, text: "", events, isForTeam: true });
      throw suspend();
    },
  });
  try {
    return work.compute(0, work.count);
  } finally {
    spendFrom(budget);
  }
}

/** A work that will clearly take long is handed over after this many events, so that its first results show sooner. */
const earlyHandOver = 10_000;

const isLong = (events: number, shareDone: number, handOver: number): boolean =>
  events >= handOver || (events >= earlyHandOver && events / shareDone >= 4 * handOver);

/** Starts a work with growing sets of parts. If it takes long, calls `leave` with the progress so far and ends the chain. */
function begin<Result>(
  { budget, suspend }: RunningChain,
  work: Work<Result>,
  handOver: number,
  leave: Leave,
): Result {
  const before = budget.spent();
  const calls = countConsoleCalls();
  let result = work.compute(0, 1);
  let done = 1;
  while (done < work.count) {
    const events = budget.spent() - before;
    if (isLong(events, done / work.count, handOver) && countConsoleCalls() === calls) {
      leave({ done, text: work.write(result), events });
      throw suspend();
    }
    const size = Math.min(done, work.count - done);
    result = work.merge(result, work.compute(done, size));
    done += size;
  }
  return result;
}
