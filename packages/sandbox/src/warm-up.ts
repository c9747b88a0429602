import { executeChain, type Host } from "@lightcone/runtime";

const plainSample = "const first: number = 1; first;";

type Timers = { setTimeout(callback: () => void): number; clearTimeout(timer: number): void };

/**
 * Engines compile a function when it is first called, which is most of a short run in a new worker. So a waiting worker
 * runs sample cells and discards their results. Each sample has a timer of its own, so a task waits for at most one of
 * them. Returns a function that cancels the remaining samples.
 */
export function warmUp(
  samples: readonly string[],
  host: Host,
  { setTimeout, clearTimeout }: Timers,
): () => void {
  const waiting = [plainSample, ...samples];
  const runNext = () => {
    const source = waiting.shift()!;
    executeChain({ chain: [{ id: "sample", source }], seed: 1, budget: 10_000 }, host);
    if (waiting.length > 0) timer = setTimeout(runNext);
  };
  let timer = setTimeout(runNext);
  return () => clearTimeout(timer);
}
