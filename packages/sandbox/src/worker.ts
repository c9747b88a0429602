import { attemptChain, type Library, openStanding, reachWork, type RunRequest } from "@lightcone/runtime";
import { removeGlobals } from "./removed-globals.ts";
import type { FromWorker, ToHelper, ToResident, ToWorker } from "./messages.ts";
import { outputGate } from "./output-gate.ts";
import { warmUp } from "./warm-up.ts";

export { courseScripts, openDoors } from "./open-doors.ts";

/**
 * Nobody calls this. Because of the `import()`, the bundler gives each module of the worker a function of its own.
 * Otherwise one function would initialize them all, including a table of 65,536 letters in Sucrase. WebKit takes that
 * loop as a reason to optimize the whole function, which keeps a core busy for about a second in every new worker.
 */
export const separateModules = (): Promise<unknown> => import("./worker.ts");

/** The time between two progress reports, in milliseconds. Each one restarts the page's time limit. */
const progressMs = 100;

type Post = (message: FromWorker) => void;
type Task<Type extends ToWorker["type"]> = Extract<ToWorker, { type: Type }>;

/**
 * The whole program of a worker: it runs one chain of cells with the given library, or helps with its work, and then
 * waits to be killed.
 *
 * It communicates only through the port that it receives with its task, and the learner's code cannot reach that port.
 * Only a closure refers to it, its `postMessage` is bound before any cell runs, and the frame ignores the worker's
 * global `postMessage`. The result is posted before any promise of a cell can run.
 *
 * @param samples The sources of typical cells. The worker runs them while it waits for its task; see `warmUp`.
 */
export function startWorker(library: Library, samples: readonly string[] = []): void {
  if (self.origin !== "null")
    throw new Error("Cells run only in the sandbox document: this document has a real origin.");
  const now = performance.now.bind(performance); // the runtime hides the clock from cells

  const start = ({ data: task, ports: [port] }: MessageEvent<ToWorker>) => {
    if (port === undefined) return;
    endWarmUp();
    const post: Post = port.postMessage.bind(port);
    const host = { library, realm: globalThis, onProgress: throttled(post, now) };
    if (task.type === "attempt") attempt(task, host, post);
    else if (task.type === "stay") stay(task, host, post, port);
    else help(task, host, post, port);
  };
  addEventListener("message", start, { once: true });
  removeGlobals(self);
  const endWarmUp = warmUp(samples, { library, realm: globalThis });
}

function throttled(post: Post, now: () => number) {
  let reportedAt = now();
  return (events: number, status?: string) => {
    if (now() - reportedAt < progressMs) return;
    reportedAt = now();
    post({ type: "progress", events, ...(status !== undefined && { status }) });
  };
}

type Host = Omit<Parameters<typeof attemptChain>[1], "emit">;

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
  post({ type: "progress", events: 0 }); // the cells begin now, so the time limit starts here
  const { result, pending } = attemptChain(request, { ...host, emit }, answers);
  const { error, events } = result;
  post(pending === null ? { type: "done", error, events } : { type: "pending", pending, events });
}

/**
 * Runs a chain, and then every further one. Before each, it undoes changes that a promise of an earlier one made to the
 * realm.
 */
function stay({ request }: ToResident, host: Host, post: Post, port: MessagePort): void {
  // The original getter, from before any cell runs; see `help`.
  const dataOf = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!.get!;
  const { apply } = Reflect;
  const standing = openStanding(host.library, host.realm);
  const run = (request: RunRequest) =>
    attempt({ request, answers: [], sentOutputs: 0 }, { ...host, standing }, post);
  port.onmessage = (event) => {
    standing.prepared.restore();
    run((apply(dataOf, event, []) as ToResident).request);
  };
  run(request);
}

function help({ request, answers }: Task<"help">, host: Host, post: Post, port: MessagePort): void {
  // The original getter, from before any cell runs. A cell that replaced it could reach the port through the event's target.
  const dataOf = Object.getOwnPropertyDescriptor(MessageEvent.prototype, "data")!.get!;
  const { apply } = Reflect;
  const reached = reachWork(request, host, answers);
  port.onmessage = (event) => {
    const { from, count } = apply(dataOf, event, []) as ToHelper;
    post({ type: "part", part: reached?.compute(from, count) ?? { kind: "failed" } });
  };
}
