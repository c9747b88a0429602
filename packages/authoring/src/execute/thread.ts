import { setImmediate } from "node:timers";
import { pathToFileURL } from "node:url";
import { parentPort, workerData } from "node:worker_threads";
import { attemptChain, inspect, type CellResult, type Library } from "@lightcone/cells/runtime";
import { loadLazyGlobals } from "./lazy-globals.ts";
import type { FromThread, ToThread } from "./messages.ts";
import { openHost } from "./open-host.ts";
import { loopListenerOf, throttled } from "./progress.ts";

const post = (message: FromThread) => parentPort!.postMessage(message);

/** The reasons of promises that were rejected without a handler. */
let rejections: unknown[] = [];
process.on("unhandledRejection", (reason) => rejections.push(reason));

/** Runs one chain in the same way as the worker of the page. */
async function answer({ request, answers, handOver }: ToThread): Promise<void> {
  const host = await hostFor(request);
  let status: string | undefined;
  const report = throttled(() => post({ type: "progress", status }));
  const onProgress = (_: number, now = status) => {
    status = now;
    return report();
  };
  rejections = [];
  const loopListener = loopListenerOf(post);
  const attempt = attemptChain(request, { ...host, onProgress, loopListener }, answers, handOver);
  // All promises are settled, and their rejections are reported, before the next turn of the event loop.
  setImmediate(() => post({ type: "done", attempt: { ...attempt, result: withRejection(attempt.result) } }));
}

/** The page cannot show the results of promises after the cell has ended. An author should know if one fails. */
function withRejection(result: CellResult): CellResult {
  if (rejections.length === 0 || result.error !== null) return result;
  const message = `A promise was rejected, and no code handles it: ${inspect(rejections[0])}`;
  const hint = "Remove the promise: a simulation returns its result immediately.";
  const error = { kind: "runtime", cell: result.cell, line: null, column: null, message, hint } as const;
  return { ...result, error };
}

loadLazyGlobals();
const { library } = (await import(pathToFileURL(workerData as string).href)) as { library?: Library };
if (library === undefined) throw new Error("it does not export `library`");
const hostFor = openHost(library);
parentPort!.on("message", (asked: ToThread) => {
  answer(asked).catch((cause: unknown) =>
    setImmediate(() => {
      throw cause;
    }),
  ); // ends the thread, with the reason
});
post({ type: "ready" });
