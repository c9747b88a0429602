/** Results are plain data. This module remembers the runs behind them, so that a debugger can open and change these runs. */
import type { Meter } from "../engine/simulate.ts";
import type { Run } from "./run.ts";

/** The runs behind a result, such as the finding of a check or the summary of a sweep. */
export type Origin = {
  /** The run that the result shows. */
  readonly run?: Run;
  /** The failing run before it was shrunk. */
  readonly original?: Run;
  /** Runs one of the result's seeds again, with a trace. */
  readonly rerun?: (seed: number, meter?: Meter) => Run;
  /** Says in a sentence what is wrong with a run; null if nothing is. By default, only violations count. */
  readonly wrong?: (run: Run) => string | null;
  /** Whether a smaller run fails in the same way as `original`. */
  readonly isSame?: (run: Run) => boolean;
};

const origins = new WeakMap<object, Origin>();

export const originOf = (result: unknown): Origin | undefined => origins.get(result as object);

/** Adds to what is known about the origin of a result, and returns the result. */
export function withOrigin<Result extends object>(result: Result, origin: Origin | undefined): Result {
  if (origin !== undefined) origins.set(result, { ...origins.get(result), ...origin });
  return result;
}
