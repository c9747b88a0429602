import { type CellSource, type RunRequest, transpile } from "@lightcone/runtime";

const plainChain = [
  { id: "first", source: "const first: { count: number } = { count: 1 };" },
  { id: "sample", source: "first.count;" },
];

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
export function warmUp(
  samples: readonly string[],
  run: (request: RunRequest) => void,
  { setTimeout, clearTimeout }: Timers,
): WarmUp {
  const waiting: (() => unknown)[] = [];
  let timer = 0;
  const runNext = () => {
    waiting.shift()!();
    if (waiting.length > 0) timer = setTimeout(runNext);
  };
  const add = (step: () => unknown) => {
    if (waiting.push(step) === 1) timer = setTimeout(runNext);
  };
  for (const chain of [plainChain, ...samples.map((source) => [{ id: "sample", source }])])
    add(() => run({ chain, seed: 1, budget: 10_000 }));
  return {
    expect(cells) {
      for (const cell of cells) if (cell.source.length <= longestExpected) add(() => transpile(cell));
    },
    end: () => clearTimeout(timer),
  };
}
