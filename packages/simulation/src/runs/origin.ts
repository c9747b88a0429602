/** Results are plain data. This module remembers the runs behind them, so that a debugger can open and change these runs. */
import type { Meter } from "../engine/simulate.ts";
import { markIdentity } from "../values/identity.ts";
import type { Run } from "./run.ts";

/** The runs behind a result, such as the finding of a check or the summary of a sweep. */
export type Origin = {
  /** The run that the result shows. */
  readonly run?: Run;
  /** Makes that run on demand, if the result does not come from the simulator. */
  readonly simulate?: (meter?: Meter) => Run;
  /** The failing run before it was shrunk. */
  readonly original?: Run;
  /** Runs one of the result's seeds again, with a trace. */
  readonly rerun?: (seed: number, meter?: Meter) => Run;
  /** Says in a sentence what is wrong with a run; null if nothing is. By default, only violations count. */
  readonly wrong?: (run: Run) => string | null;
  /** The event at which a wrong run fails. By default its first violation, or else its last event. */
  readonly eventOf?: (run: Run) => number;
  /** The properties of whole runs that a sweep has checked. */
  readonly holds?: Readonly<Record<string, (run: Run) => boolean>>;
  /** Whether a smaller run fails in the same way as `original`. */
  readonly isSame?: (run: Run) => boolean;
};

const origins = new WeakMap<object, Origin>();

export const originOf = (result: unknown): Origin | undefined => origins.get(result as object);

/** Adds to what is known about the origin of a result, and returns the result. */
export function withOrigin<Result extends object>(result: Result, origin: Origin | undefined): Result {
  if (origin === undefined) return result;
  origins.set(result, { ...origins.get(result), ...origin });
  markIdentity(result);
  return result;
}

/** Names one of the runs behind a result. Without fields, it is the run that the result shows. */
export type RunAddress = {
  /** The id of a finding in a judgment. */
  readonly finding?: string;
  /** The index of a run among those that a cell compares. */
  readonly run?: number;
  /** The index of a run among the cases of a scene. @internal */
  readonly case?: number;
  readonly seed?: number;
  /** The same run with this option of `simulate`. @internal */
  readonly choiceSeed?: number;
  /** The property whose violation matters, if the run has several. */
  readonly property?: string;
  /** The run as it was found, or made as small as possible. */
  readonly size?: "original" | "shrunk";
};

/** Names an event of a run: by its number, as the end of a client's operation, or as the nearest change of a field. */
export type EventAddress =
  | { readonly event: number }
  | { readonly client: string; readonly request: string }
  | { readonly node: number; readonly path: readonly string[]; readonly from: number; readonly way: 1 | -1 };

/** Asks for the picture of a run around an event, by default its failure. */
export type OpenQuestion = { readonly kind: "open"; readonly of?: RunAddress; readonly at?: EventAddress };
