import type { CellSource, RunRequest } from "@lightcone/cells/runtime";
import { precompile } from "@lightcone/cells/runtime/prepare";

const plainChain = [
  { id: "first", source: "const first: { count: number } = { count: 1 };" },
  { id: "sample", source: "first.count;" },
];

/** A task may have to wait until a cell is parsed, so longer cells are not parsed in advance (characters). */
const longestExpected = 10_000;

type Timers = { setTimeout(callback: () => void): number; clearTimeout(timer: number): void };

/** The sources of cells that a waiting worker runs: in any case, or if an expected cell contains a word. */
export type Samples = {
  readonly always: readonly string[];
  readonly byWord: Readonly<Record<string, readonly string[]>>;
};

export type WarmUp = {
  /** Compiles cells that the task probably contains, and runs the samples for their words. It does not run the cells. */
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
  { always, byWord }: Samples,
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
  const addChain = (chain: readonly CellSource[]) => add(() => run({ chain, seed: 1, budget: 10_000 }));
  const addSample = (source: string) => addChain([{ id: "sample", source }]);
  addChain(plainChain);
  always.forEach(addSample);
  return {
    expect(cells) {
      for (const cell of cells) if (cell.source.length <= longestExpected) add(() => precompile(cell, cells));
      for (const [word, samples] of Object.entries(byWord))
        if (cells.some(({ source }) => source.includes(word))) samples.forEach(addSample);
    },
    end: () => clearTimeout(timer),
  };
}
