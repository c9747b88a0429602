import type { Answer, Attempt, LongLoop, Part, Round } from "@lightcone/cells/runtime";
import type { FullRequest } from "./with-modules.ts";

/** A chain to run in a thread. `answers` are the results of divided work, and the run ends at the first work without one. */
export type ToThread = {
  readonly request: FullRequest;
  readonly answers: readonly Answer[];
  /** The number of events after which work is divided; by default the same as in the page. */
  readonly handOver?: number | undefined;
  /** Only for `stage-thread.ts`: the script of the chain's realm. Without one, the chain gets the thread's own realm. */
  readonly realmScript?: string | undefined;
};

/**
 * A message from a thread: the library is loaded, the run makes progress, a loop takes long, or the run has ended.
 * A thread that `isSpoiled` must get no further chain.
 */
export type FromThread =
  | { readonly type: "ready" }
  | { readonly type: "progress"; readonly status?: string | undefined }
  | { readonly type: "loop"; readonly loop: LongLoop }
  | { readonly type: "done"; readonly attempt: Attempt; readonly isSpoiled?: boolean };

/** A message to a helper: the parts of the work to compute, a round of its team, or null to end. */
export type ToHelper = { readonly from: number; readonly count: number } | Round | null;

export type FromHelper =
  | { readonly type: "progress" }
  | { readonly type: "loop"; readonly loop: LongLoop }
  | { readonly type: "part"; readonly part: Part | Int32Array };
