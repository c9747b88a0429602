import { pathToFileURL } from "node:url";
import type { MessagePort } from "node:worker_threads";
import { reachWork, type Answer, type Library } from "@lightcone/cells/runtime";
import { summaryToJson, type Summary } from "@lightcone/simulation";
import type { FullRequest } from "./with-modules.ts";
import type { FromHelper, ToHelper } from "./messages.ts";
import { loadLazyGlobals } from "./lazy-globals.ts";
import { loadEntryPoints } from "./load-entry-points.ts";
import { loopListenerOf, throttled } from "./progress.ts";

/** A chain for a helper, which runs it up to the first work without an answer. */
export type Help = {
  readonly library: string;
  readonly request: FullRequest;
  readonly answers: readonly Answer[];
  readonly port: MessagePort;
};

/** Rejected promises of the cells must not end the helper. The thread that runs the whole chain reports them. */
process.on("unhandledRejection", () => {});

/** A thread that only sweeps runs no cell, and starts sooner without them. */
let hasLoadedGlobals = false;

/** Runs a chain up to its divided work, then computes parts of that work on request, until a message ends it. */
export async function help({ library: path, request, answers, port }: Help): Promise<void> {
  if (!hasLoadedGlobals) loadLazyGlobals();
  hasLoadedGlobals = true;
  const loaded = (await import(pathToFileURL(path).href)) as { library: Library };
  const library = await loadEntryPoints(loaded.library, request);
  const post = (message: FromHelper) => port.postMessage(message);
  const onProgress = throttled(() => post({ type: "progress" }));
  const loopListener = loopListenerOf(post);
  const reached = reachWork(request, { library, realm: globalThis, onProgress, loopListener }, answers);
  await new Promise<void>((resolve) => {
    port.on("message", (asked: ToHelper) => {
      if (asked === null) return resolve();
      const part = "from" in asked ? reached?.compute(asked.from, asked.count) : reached?.play(asked);
      post({ type: "part", part: part ?? { kind: "failed" } });
    });
  });
  reached?.leave();
  port.close();
}

/** A range of seeds for a sweep. The module exports it as a function from a range of seeds to a summary. */
export type SweepTask = {
  readonly module: string;
  readonly name: string;
  readonly from: number;
  readonly count: number;
};

/** Computes the summary for a range of seeds, as JSON. */
export async function sweep({ module, name, from, count }: SweepTask): Promise<string> {
  const exported = ((await import(module)) as Readonly<Record<string, unknown>>)[name];
  if (typeof exported !== "function")
    throw new TypeError(
      `${module} must export a function "${name}" that gives the summary for a range of seeds.`,
    );
  return summaryToJson((exported as (range: { from: number; count: number }) => Summary)({ from, count }));
}
