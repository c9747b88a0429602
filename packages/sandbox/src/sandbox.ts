import type { CellResult, CellSource, Output, RunRequest, WorkProgress } from "@lightcone/cells/runtime";
import type { EntryPointCode } from "./messages.ts";

/** Runs the cells of a lesson, in workers inside a frame with an opaque origin. */
export type Sandbox = {
  /**
   * Runs a chain and resolves with the result of the last cell. It never rejects because of the learner's code. A
   * second run stops the first, whose result then has the error kind `stopped`. `entryPoints` contains the code of the
   * modules that the cells import, because the sandbox has no network.
   */
  run(
    request: RunRequest,
    options?: RunOptions,
    entryPoints?: readonly EntryPointCode[],
  ): Promise<CellResult>;
  /**
   * Like `run`, with the same result, but keeps the worker for the next `rerun` and does not compute again what the two
   * have in common. Use it for runs in quick succession. `run`, `stop` and errors of the sandbox end that worker.
   */
  rerun(
    request: RunRequest,
    options?: RunOptions,
    entryPoints?: readonly EntryPointCode[],
  ): Promise<CellResult>;
  /**
   * Loads the document in advance, and starts a worker with these entry points. During a run, this does nothing.
   */
  prepare(entryPoints?: readonly EntryPointCode[], forecast?: Forecast): void;
  /** Ends the current run, if there is one, and gives up a document that is still loading. The next run has a new worker. */
  stop(): void;
  /** Removes the frame. */
  dispose(): void;
};

/** What the page knows about the next run. All parts make a similar chain quick. */
export type Forecast = {
  /** The worker of `rerun` runs this request and discards its result. Any run ends a rehearsal. */
  readonly rehearsal?: RunRequest;
  /** The worker of the next `run` compiles these cells, and does not run them. */
  readonly expected?: readonly CellSource[];
  /** The sandbox compiles these cells for all requests with `sharesCode`, and does not run them. */
  readonly shared?: readonly CellSource[];
};

export type RunListener = {
  /**
   * Called a few times per second with the events spent so far. `status` describes other kinds of progress: "900
   * states, depth 9". The opponent of a game reports its `plays`.
   */
  onProgress?(events: number, status?: string, plays?: number): void;
  /** Called with each output immediately. The result contains them all again. */
  onOutput?(output: Output): void;
  /**
   * Called when parts of long work, such as the seeds of a sweep, are finished. `text` is the result of the newest
   * parts, as the library writes it. For a sweep, it is the JSON of a summary, which can be merged with the earlier
   * ones.
   */
  onWork?(progress: WorkProgress): void;
};

/** A run may have its own time limit. */
export type RunOptions = RunListener &
  Pick<SandboxOptions, "stallSeconds"> & {
    /** For a `run` that a `rerun` follows: it has new workers as always, and keeps or starts the worker of `rerun`. */
    readonly keepsWarmWorker?: boolean;
  };

export type SandboxOptions = {
  /** The address of the sandbox document, such as `/sandbox/index.html`. */
  readonly url: string;
  /** The number of seconds without progress after which a run is ended. Default 5. */
  readonly stallSeconds?: number;
};
