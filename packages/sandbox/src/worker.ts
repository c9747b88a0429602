import {
  attemptChain,
  type CaughtName,
  compileChain,
  type Library,
  openWarmRealm,
  reachWork,
  type Round,
  type RunRequest,
  type WarmRealm,
} from "@lightcone/cells/runtime";
import { limits } from "./limits.ts";
import { addEntryPoints } from "./open-entry-points.ts";
import { removeGlobals } from "./removed-globals.ts";
import type { FromWorker, ToHelper, ToWarmWorker, ToIdleWorker, ToWorker } from "./messages.ts";
import { outputGate } from "./output-gate.ts";
import { type Samples, type WarmUp, warmUp } from "./warm-up.ts";

export { courseScripts, openEntryPoints } from "./open-entry-points.ts";

/**
 * Nobody calls this. Because of the `import()`, the bundler gives each module of the worker a function of its own.
 * Otherwise one function would initialize them all, including a table of 65,536 letters in Sucrase. WebKit takes that
 * loop as a reason to optimize the whole function, which keeps a core busy for about a second in every new worker.
 */
export const separateModules = (): Promise<unknown> => import("./worker.ts");

/** The time between two progress reports, in milliseconds. Each one restarts the page's time limit. */
const progressMs = 100;

/** A status stays this long, because a check also runs simulations that have none. */
const statusMs = 1_000;

/** The frame refuses a longer status, and the name of a check may have any length. */
const longestStatus = 200;

type Post = (message: FromWorker | Int32Array) => void;
type Task<Type extends ToWorker["type"]> = Extract<ToWorker, { type: Type }>;

/**
 * The whole program of a worker: it runs one chain of cells with the given library, helps with its work, or compiles for
 * other workers, and then waits to be killed.
 *
 * It communicates only through the port that it receives with its task, and the learner's code cannot reach that port.
 * Only a closure refers to it, its `postMessage` is bound before any cell runs, and the frame ignores the worker's
 * global `postMessage`. The result is posted before any promise of a cell can run.
 *
 * @param samples The sources of typical cells. The worker runs them while it waits for its task; see `warmUp`.
 * @param samplesByWord Further samples, which it runs only if it expects a cell that contains their word.
 */
export function startWorker(
  library: Library,
  samples: readonly string[] = [],
  samplesByWord: Samples["byWord"] = {},
): void {
  if (self.origin !== "null")
    throw new Error("Cells run only in the sandbox document: this document has a real origin.");
  // The runtime hides the clock and the timers from cells.
  const now = performance.now.bind(performance);
  const timers = { setTimeout: setTimeout.bind(self), clearTimeout: clearTimeout.bind(self) };
  removeGlobals(self);
  // Preparing the realm and freezing the library take longer than a short run, so the worker does both while it waits.
  const prepared = { library, realm: globalThis, warmRealm: openWarmRealm(library, globalThis) };

  let warming: WarmUp | null = null;
  const start = ({ data: task, ports: [port] }: MessageEvent<ToWorker | ToIdleWorker>) => {
    if (task.type === "expect") {
      warming ??= warmUp({ always: samples, byWord: samplesByWord }, runSample, timers);
      return warming.expect(task.chain);
    }
    if (port === undefined) return;
    removeEventListener("message", start);
    warming?.end();
    if (task.type === "compile") return compile(port);
    const post: Post = port.postMessage.bind(port);
    const host: Host = {
      ...prepared,
      isDisposable: task.type !== "stay",
      onProgress: throttled(post, now),
      loopListener: { now, onLongLoop: (loop) => post({ type: "loop", loop }) },
    };
    if (task.type === "stay") return stay(task, host, post, port);
    if (task.type === "help") return help(task, host, post, port);
    attempt(task, host, post);
    host.warmRealm.prepared.remove(); // promises of a cell now see the real globals, so tests can try the policy itself
  };
  addEventListener("message", start);
  const runSample = (request: RunRequest) =>
    attempt(
      { request, answers: [], sentOutputs: 0 },
      { ...prepared, onProgress: throttled(discard, now) },
      discard,
    );
}

const discard: Post = () => {};

function throttled(post: Post, now: () => number) {
  let reportedAt = now();
  let status: string | undefined;
  let statusAt = 0;
  return (events: number, given?: string, plays?: number) => {
    const time = now();
    if (given !== undefined || time - statusAt > statusMs) {
      status = given;
      statusAt = time;
    }
    if (time - reportedAt < progressMs) return;
    reportedAt = time;
    post({
      type: "progress",
      events,
      ...(status !== undefined && { status: status.slice(-longestStatus) }),
      ...(plays !== undefined && { plays }),
    });
  };
}

type Host = Omit<Parameters<typeof attemptChain>[1], "emit"> & { readonly warmRealm: WarmRealm };

/** A page records nothing, so all its runs can list them. */
const withCaughtNames = (request: RunRequest): RunRequest => ({ ...request, listsCaughtNames: true });

function attempt(
  { request, answers, sentOutputs }: Omit<Task<"attempt">, "type">,
  host: Host,
  post: Post,
): void {
  const pass = outputGate();
  let passed = 0;
  const emit: Parameters<typeof attemptChain>[1]["emit"] = (output) => {
    const sent = pass(output);
    if (sent === null) return;
    passed += 1;
    if (passed > sentOutputs) post({ type: "output", output: sent });
  };
  addEntryPoints(request.ask?.entryPoints);
  post({ type: "progress", events: 0 }); // the cells begin now, so the time limit starts here
  const onCaughtNames = (names: readonly CaughtName[]) => post({ type: "caught", names });
  const { result, pending } = attemptChain(
    withCaughtNames(request),
    { ...host, emit, onCaughtNames },
    answers,
  );
  const { error, events } = result;
  post(pending === null ? { type: "done", error, events } : { type: "pending", pending, events });
}

/**
 * Runs a chain, and then every further one. Before each, it undoes changes that a promise of an earlier one made to the
 * realm. If that is impossible, it leaves the chain to a new worker.
 */
function stay({ request }: ToWarmWorker, host: Host, post: Post, port: MessagePort): void {
  // The original getter, from before any cell runs; see `help`.
  const dataOf = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!.get!;
  const { apply } = Reflect;
  const run = (request: RunRequest) => attempt({ request, answers: [], sentOutputs: 0 }, host, post);
  port.onmessage = (event) => {
    if (host.warmRealm.prepared.restore()) run((apply(dataOf, event, []) as ToWarmWorker).request);
    else post({ type: "spoiled" });
  };
  run(request);
}

function compile(port: MessagePort): void {
  port.onmessage = ({ data }: MessageEvent<RunRequest["chain"]>) => port.postMessage(compileChain(data));
}

const failed = { kind: "failed" } as const;

function help({ request, answers }: Task<"help">, host: Host, post: Post, port: MessagePort): void {
  // The original getter, from before any cell runs. A cell that replaced it could reach the port through the event's target.
  const dataOf = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!.get!;
  const { apply } = Reflect;
  const { isView } = ArrayBuffer;
  const { hasOwn } = Object;
  const isRound = (asked: ToHelper): asked is Round => hasOwn(asked, "messages");
  addEntryPoints(request.ask?.entryPoints);
  const reached = reachWork(withCaughtNames(request), host, answers);
  port.onmessage = (event) => {
    const asked = apply(dataOf, event, []) as ToHelper;
    const reply = isRound(asked) ? reached?.play(asked) : reached?.compute(asked.from, asked.count);
    if (!isView(reply)) post({ type: "part", part: reply ?? failed });
    else post(reply.byteLength <= limits.size ? reply : { type: "part", part: failed });
  };
}
