import { type CellSource, executeChain, type Host, transpile } from "@lightcone/runtime";

const plainSample = "const first: number = 1; first;";

/** A task may have to wait until a cell is parsed, so longer cells are not parsed in advance (characters). */
const longestExpected = 10_000;

type Timers = { setTimeout(callback: () => void): number; clearTimeout(timer: number): void };

export type WarmUp = {
  /** Parses cells that the task probably contains. It does not run them. */
  expect(cells: readonly CellSource[]): void;
  /** Cancels the steps that have not begun. */
  end(): void;
};

/**
 * Engines compile a function when it is first called, which is most of a short run in a new worker. So a waiting worker
 * runs sample cells and discards their results. Each step has a timer of its own, so a task waits for at most one of
 * them.
 */
export function warmUp(samples: readonly string[], host: Host, { setTimeout, clearTimeout }: Timers): WarmUp {
  const waiting: (() => unknown)[] = [];
  let timer = 0;
  const runNext = () => {
    waiting.shift()!();
    if (waiting.length > 0) timer = setTimeout(runNext);
  };
  const add = (step: () => unknown) => {
    if (waiting.push(step) === 1) timer = setTimeout(runNext);
  };
  for (const source of [plainSample, ...samples])
    add(() => executeChain({ chain: [{ id: "sample", source }], seed: 1, budget: 10_000 }, host));
  return {
    expect(cells) {
      for (const cell of cells) if (cell.source.length <= longestExpected) add(() => transpile(cell));
    },
    end: () => clearTimeout(timer),
  };
}
