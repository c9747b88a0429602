/** Runs jobs in one sandbox, one at a time, and reports them to the store. The session says what a job is. */
import { parseTestId, type Pattern } from "@lightcone/cells/exercises";
import type { Setting } from "@lightcone/cells/input-values";
import { type Answer, refuse } from "@lightcone/contract";
import type { EntryPointCode, Forecast, Sandbox } from "@lightcone/sandbox";
import type { CellError, CellResult, CellSource, RunRequest } from "./result.ts";
import type { Notebook } from "./chain.ts";
import type { explained } from "./explain-error.ts";
import { rememberFailingSeeds } from "./failing-seeds.ts";
import { createJobQueue, whenAborted, type QueuedJob } from "./job-queue.ts";
import { runIn } from "./lesson-state.ts";
import { drawnResult } from "./caught-names.ts";
import { gatherProgress } from "./progress.ts";
import type { Store } from "./store.ts";
import { createTimeLimits } from "./time-limits.ts";
import { tryLoad } from "./loading/loader.ts";
import { isNotLoaded, notLoadedMessage } from "./loading/not-loaded.ts";

/** A question about one of the pictures that a cell shows; see `RunRequest` of the sandbox. */
export type Ask = NonNullable<RunRequest["ask"]>;

export type AskOptions = {
  /** Asks about the picture that the same code would show with these values. */
  readonly inputs?: Setting;
  /** Called with the number of plays that the opponent has tried. */
  readonly onPlays?: (plays: number) => void;
  /** Interrupts the question. */
  readonly signal?: AbortSignal;
};

export type RunOptions = {
  /** A cell that is not a check runs in the worker that is kept for inputs and questions. */
  readonly sharesWorker?: boolean;
  /** The cell shares that worker, and the page draws it together with its neighbors. */
  readonly isOneOfMany?: boolean;
  /**
   * A cell that shows what a check has judged. If it is due after the check, it runs as part of the same job, in the shared
   * worker, and both end together. Stop then ends only its run.
   */
  readonly figure?: { readonly id: string; isDue(check: Ending): boolean };
};

/** The code that runs need, loaded at the first run. */
export type RunnerParts = {
  readonly notebook: () => Promise<Notebook>;
  readonly sandbox: () => Promise<Sandbox>;
  /** The code of the packages that these cells import. */
  readonly entryPoints: (cells: readonly CellSource[]) => Promise<readonly EntryPointCode[]>;
};

/** Runs one request in the sandbox. */
export type Execute = (request: RunRequest) => Promise<CellResult>;

/** A result and the sources that produced it. `isBarred`: they did not run, because they do not fit together. */
export type Ending = {
  readonly result: CellResult;
  readonly chain: readonly CellSource[];
  readonly isBarred?: boolean;
  /** The reader's code that the run has used. */
  readonly edits?: readonly CellSource[];
  /** The cell shows the lesson's version instead of this result. */
  readonly isSetAside?: boolean;
  /** How the answer to an exercise has failed. */
  readonly pattern?: Pattern;
};

type Job<Tools, Outcome> = {
  /** The runner loads the packages that these sources import. */
  readonly sources: readonly CellSource[];
  /** Makes the requests, once everything is loaded. */
  perform(execute: Execute, tools: Tools): Promise<Outcome>;
};

/** `own` is the chain of the run if it ends before it is performed. */
type RunJob<Tools> = Job<Tools, Ending> & { readonly own: readonly CellSource[] };

/** `sharesWorker`: the request may use the worker that is kept for inputs. Anything about a check needs a new worker. */
type QuestionJob<Tools> = Job<Tools, CellResult | string> & { readonly sharesWorker?: boolean };

/** The requests of one kind of page. The runner asks for a job at once, and performs it when its turn comes. */
export type Jobs<Tools> = {
  /** Loads the code that makes the requests for these sources. */
  tools(sources: readonly CellSource[]): Promise<Tools>;
  /** The run with this id; null if there is nothing to run. */
  run(id: string, isAutomatic?: boolean): RunJob<Tools> | null;
  /** Repeats the run that a picture came from. A text says why that is impossible. */
  repeat(id: string, ask: Ask, inputs?: Setting): QuestionJob<Tools>;
};

/** No job costs another cell its output, and no job is lost: it waits, or it is repeated. */
export type Runner = {
  /**
   * Starts the sandbox with the code that these sources need, because the reader seems about to run something. The sandbox
   * also gets the forecast, unless something else runs in the meantime.
   */
  prepare(sources: readonly CellSource[], foresee?: () => Promise<Forecast | null>): void;
  /**
   * Runs a cell after the reader's earlier runs and questions. It replaces an earlier run of the same cell, and an automatic
   * run gives way to it. Never rejects: an error is the result.
   */
  run(id: string, options?: RunOptions): Promise<void>;
  /**
   * Answers a question about the picture that a cell shows now, after the jobs before it. Never rejects: the answer then says
   * what went wrong.
   */
  ask(id: string, ask: Ask, options?: AskOptions): Promise<Answer>;
  /**
   * Runs a cell again because it is out of date. Its output stays until the new one arrives, and the page shows only a long
   * run as running. Does nothing if something runs already. If `superseded` is aborted or the reader runs something, it ends
   * without a trace, so the cell is still out of date.
   */
  rerun(id: string, superseded: AbortSignal): Promise<void>;
  idle(): Promise<void>;
  /** Stops the run with this id, or all runs, including those that wait. Questions are still answered. */
  stop(id?: string): void;
  /** Removes the sandbox. A later run creates a new one. */
  dispose(): void;
};

export function createRunner<Tools>(jobs: Jobs<Tools>, store: Store, parts: RunnerParts): Runner {
  let sandbox: Promise<Sandbox> | null = null;
  let live: Sandbox | null = null;
  /** The cell whose automatic run was visible when newer values superseded it. Its next one is visible from the start. */
  let slowCell: string | null = null;
  let sentRequests = 0;
  const queue = createJobQueue();
  const seeds = rememberFailingSeeds();
  const limits = createTimeLimits();
  const isSeen = (id: string) => runIn(store.get(), id)?.phase === "running";

  /** `imports` are those of a question. Null if something could not be loaded. */
  async function load(sources: readonly CellSource[], imports: readonly CellSource[] = []) {
    const own = (sandbox ??= parts.sandbox().then((created) => (live = created)));
    try {
      return await Promise.all([
        jobs.tools(sources),
        own,
        parts.entryPoints(sources),
        imports.length > 0 ? parts.entryPoints([...sources, ...imports]) : [],
      ]);
    } catch {
      if (sandbox === own) abandonSandbox(); // so that the next run tries again
      return null;
    }
  }

  /** Removes the sandbox as soon as no job uses it. */
  function abandonSandbox(): void {
    Promise.all([sandbox, queue.idle()]).then(
      ([abandoned]) => abandoned?.dispose(),
      () => {}, // its code never arrived
    );
    sandbox = null;
  }

  async function prepare(sources: readonly CellSource[], foresee?: () => Promise<Forecast | null>) {
    const sentBefore = sentRequests;
    const loading = load(sources);
    const own = sandbox;
    const opened = await own?.catch(() => null);
    const tell: Sandbox["prepare"] = (...news) => {
      if (sandbox === own) opened?.prepare(...news); // otherwise, it has been removed
    };
    tell(); // the document loads while the modules do
    const entryPoints = (await loading)?.[2];
    if (entryPoints === undefined) return;
    tell(entryPoints);
    const forecast = await foresee?.();
    // A reader who is moving an input needs the warm worker, and the end of a rehearsal would end it too.
    if (forecast && sentRequests === sentBefore) tell(entryPoints, forecast);
  }

  const loadUnless = (signal: AbortSignal, ...needs: Parameters<typeof load>) =>
    signal.aborted ? null : Promise.race([load(...needs), whenAborted(signal)]);

  /** The signal stops the sandbox only during this step, so it can never hit another job. */
  async function stopOnAbort<Outcome>(signal: AbortSignal, step: () => Outcome) {
    const stop = () => live?.stop();
    signal.addEventListener("abort", stop);
    try {
      return await step();
    } finally {
      signal.removeEventListener("abort", stop);
    }
  }

  async function send(id: string, signal: AbortSignal, request: () => Promise<CellResult>) {
    if (signal.aborted) return stoppedResult(id);
    sentRequests += 1;
    return stopOnAbort(signal, request);
  }

  async function perform(
    id: string,
    job: RunJob<Tools>,
    way: "run" | "rerun",
    signal: AbortSignal,
    keepsWarmWorker = false,
  ): Promise<Ending> {
    const loadJob = () => loadUnless(signal, job.sources);
    // The download of a prepared sandbox may hang, and Stop must end that too.
    const loaded = await (way === "run" ? stopOnAbort(signal, loadJob) : loadJob());
    if (signal.aborted) return { result: stoppedResult(id), chain: job.own };
    if (loaded === null) return { result: notLoadedResult(id), chain: job.own };
    const [tools, sandbox, entryPoints] = loaded;
    const execute: Execute = async (request) => {
      const progress = gatherProgress((news) => {
        if (!signal.aborted) store.dispatch({ type: "progressed", cell: id, ...news });
      });
      const seeded = { ...request, ...seeds.forRun(id) };
      const options = { ...progress, ...limits.of(request), ...(keepsWarmWorker && { keepsWarmWorker }) };
      const result = await send(id, signal, () => sandbox[way](seeded, options, entryPoints));
      limits.learn(request, result);
      progress.end();
      return result;
    };
    return job.perform(execute, tools);
  }

  /** Reports the end of a run, unless a newer run of the cell has taken its place. */
  function end(id: string, ending: Ending, signal: AbortSignal, delayMs?: number): void {
    if (signal.aborted && queue.pending().some(isRunOf(id))) return;
    if (signal.reason === "replaced") return store.dispatch({ type: "withdrawn", cell: id }, delayMs);
    seeds.learn(id, ending.result);
    store.dispatch({ type: "ended", cell: id, ...ending }, delayMs);
  }

  async function run(
    id: string,
    { isOneOfMany = false, sharesWorker = isOneOfMany, figure }: RunOptions = {},
  ): Promise<void> {
    const job = jobs.run(id); // the code as it is now, even if the reader goes on typing while the job waits
    if (job === null) return;
    queue.interrupt((other) => other.kind === "rerun" || isRunOf(id)(other), "replaced");
    const [ahead] = queue.pending();
    if (ahead !== undefined) store.dispatch({ type: "started", cell: id, waitsFor: ahead.id });
    // A check always shows its start, because nothing else may change if the verdict stays the same.
    const isCheck = parseTestId(id) !== null;
    return queue.add({ id, kind: "run" }, async (signal) => {
      const attempt = (way: "run" | "rerun") => {
        const delayMs = isOneOfMany && way === "rerun" ? untilNextDrawing() : isCheck ? 0 : shortRunMs;
        if (!signal.aborted) store.dispatch({ type: "started", cell: id }, delayMs);
        return perform(id, job, way, signal, figure !== undefined);
      };
      const shared = sharesWorker && !isCheck ? await attempt("rerun") : null;
      if (shared === null || hasCrashed(shared)) {
        const ending = await attempt("run");
        if (figure?.isDue(ending)) await draw(figure.id, signal);
        end(id, ending, signal);
      } else if (isOneOfMany) end(id, shared, signal, signal.aborted ? 0 : untilNextDrawing());
      else end(id, shared, signal);
    });
  }

  /** Runs the figure of a check. Only the check is shown as running. */
  async function draw(id: string, signal: AbortSignal): Promise<void> {
    const job = jobs.run(id);
    if (job === null) return;
    const shared = await perform(id, job, "rerun", signal);
    const ending = hasCrashed(shared) ? await perform(id, job, "run", signal) : shared;
    // If the reader has asked for a run of this cell in the meantime, it still waits.
    if (!isSeen(id)) end(id, ending, signal);
  }

  async function rerun(id: string, superseded: AbortSignal): Promise<void> {
    const job = queue.pending().length > 0 ? null : jobs.run(id, true);
    if (job === null) return;
    const own: QueuedJob = { id, kind: "rerun" };
    const giveWay = () => queue.interrupt((other) => other === own, "replaced");
    superseded.addEventListener("abort", giveWay);
    return queue.add(own, async (signal) => {
      const show = () => signal.aborted || store.dispatch({ type: "started", cell: id, isAutomatic: true });
      const timer = setTimeout(show, quietMs);
      if (slowCell === id) {
        clearTimeout(timer);
        show();
      }
      const ending = await perform(id, job, "rerun", signal);
      clearTimeout(timer);
      slowCell = superseded.aborted && isSeen(id) ? id : null;
      // While the reader moves an input, the worker computes the next result as the page draws this one.
      if (!signal.aborted || isSeen(id)) end(id, ending, signal, 0);
    });
  }

  function answer(
    id: string,
    ask: Ask,
    { inputs, onPlays, signal: unwanted }: AskOptions = {},
  ): Promise<Answer> {
    if (unwanted?.aborted) return Promise.resolve(interrupted);
    const job = jobs.repeat(id, ask, inputs);
    const result = drawnResult(store.get(), id);
    const usedSeeds = seeds.forQuestion(id);
    const own: QueuedJob = { id, kind: "question" };
    unwanted?.addEventListener("abort", () => queue.interrupt((other) => other === own, "stopped"));
    const onProgress = (_events: number, _status?: string, plays?: number) => {
      if (plays !== undefined) onPlays?.(plays);
    };
    return queue.add(own, async (signal) => {
      const loaded = await loadUnless(signal, job.sources, importsFor(ask));
      if (signal.aborted) return interrupted;
      if (loaded === null) return refuse(notLoadedMessage, "not-loaded");
      const [tools, sandbox, entryPoints, withImports] = loaded;
      // Among the entry points of the run, this code would cost a new worker.
      const forAnswer = withImports.filter(({ name }) => !entryPoints.some((known) => known.name === name));
      const withCode = forAnswer.length > 0 ? { ...ask, entryPoints: forAnswer } : ask;
      const way = job.sharesWorker ? "rerun" : "run";
      const execute: Execute = (request) =>
        send(id, signal, () =>
          sandbox[way](
            { ...request, ...usedSeeds, ask: withCode },
            { onProgress, ...limits.of(request) },
            entryPoints,
          ),
        );
      const outcome = await job.perform(execute, tools);
      const names = typeof outcome === "string" ? undefined : outcome.caughtNames;
      if (result && names) store.dispatch({ type: "caught names", id, result, names });
      return answerIn(outcome);
    });
  }

  return {
    prepare: (sources, foresee) => void prepare(sources, foresee),
    run,
    rerun,
    idle: queue.idle,
    ask: answer,
    stop: (id) => queue.interrupt((job) => isRunOf(id ?? job.id)(job), "stopped"),
    dispose() {
      queue.interrupt(() => true, "stopped");
      abandonSandbox();
    },
  };
}

/** An earlier cell may have filled the memory of a shared worker, or kept it busy with promises. */
const hasCrashed = ({ result }: Ending) => result.error?.kind === "crashed";

const isRunOf = (id: string) => (job: QueuedJob) => job.id === id && job.kind !== "question";

function answerIn(result: CellResult | string): Answer {
  if (typeof result === "string") return refuse(result);
  const [output] = result.outputs;
  if (output?.kind === "answer") return output.answer;
  if (result.error?.kind === "stopped") return interrupted;
  if (result.error?.kind === "timeout") return refuse(result.error.message, "stalled");
  if (result.error && isNotLoaded(result.error)) return refuse(result.error.message, "not-loaded");
  return refuse(result.error?.message ?? "The cell no longer shows this picture. Run the cell again.");
}

const stoppedResult = (id: string) => failure(id, error(id, "stopped", "You stopped the run.", null));

const notLoadedResult = (id: string) =>
  failure(id, { ...error(id, "crashed", notLoadedMessage, null), detail: { code: "not-loaded" } });

/** The result of a run that an error has prevented. */
export const failure = (cell: string, error: CellError): CellResult => ({
  cell,
  outputs: [],
  error,
  events: 0,
});

/** Adds to an error where the mistake is in the reader's code. Without the code for this, the error stays as it is. */
export async function explain(...about: Parameters<typeof explained>): Promise<CellResult> {
  const [result] = about;
  if (!isExplained(result)) return result;
  const code = await tryLoad(() => import("./explain-error.ts"));
  return code === null ? result : code.explained(...about);
}

/** Whether the result can say more about its error. Others, such as a stopped run, must not wait for more code. */
const isExplained = ({ error }: CellResult) =>
  error?.detail?.code === "undefined-name" || error?.detail?.code === "bad-handler";

export const cannotRepeat = "The cells that produced this picture cannot run any more.";

/** An attack needs the opponent, and shrinking needs the checkers, even if no cell imports them. */
function importsFor({ question }: Ask): CellSource[] {
  if (question.kind === "attack" || question.kind === "replay")
    return [{ id: "attack", source: 'import "lightcone/diagrams/opponent";' }];
  return "of" in question && question.of?.size === "shrunk"
    ? [{ id: "shrink", source: 'import { shrink } from "lightcone/checkers";' }]
    : [];
}

const interrupted = refuse("This was interrupted. Try again.", "interrupted");

/**
 * The page shows a reader's run as running only after this time, in milliseconds. The sandbox's frame often shares the
 * page's thread, so drawing the start would delay the request and the result by more than a short run takes.
 */
export const shortRunMs = 50;

/** While many cells run in a row, the page is drawn once in this time, in milliseconds. A long page takes longer than a cell. */
export const drawingPauseMs = 250;

const untilNextDrawing = () => drawingPauseMs - (performance.now() % drawingPauseMs);

/**
 * An automatic run is shown as running only after this time, in milliseconds: a bar that changes at every step would
 * flicker.
 */
const quietMs = 300;

const error = (cell: string, kind: CellError["kind"], message: string, hint: string | null): CellError => ({
  kind,
  cell,
  line: null,
  column: null,
  message,
  hint,
});
