import { Worker } from "node:worker_threads";
import { builtFile } from "@lightcone/authoring/built";
import { type ExplorationExport, type ExplorerTask, type Reply, roleOfThread } from "./load-exploration.ts";

/** A thread that takes part in an exploration. */
export type ExplorerThread = {
  play(messages: readonly Int32Array[]): Promise<Reply>;
  /** Rejects with the reason if the thread ends. */
  readonly gone: Promise<never>;
  end(): Promise<unknown>;
};

export function startExplorer(
  { module, name }: ExplorationExport,
  me: number,
  workers: number,
): ExplorerThread {
  const workerData: ExplorerTask = { role: roleOfThread, module, name, me, workers };
  const worker = new Worker(builtFile("explorer-thread"), { workerData });
  let answer = (_: Reply) => {};
  let fail = (_: Error) => {};
  let failure: Error | null = null;
  const gone = new Promise<never>((_, reject) => {
    worker.once("error", reject);
    worker.once("exit", (code) =>
      reject(new Error(`A thread that explores ${module} ended with the status ${code}.`)),
    );
  });
  gone.catch((error: Error) => fail((failure = error)));
  worker.on("message", (reply: Reply) => answer(reply));
  return {
    gone,
    end: () => worker.terminate(),
    play: (messages) =>
      new Promise((resolve, reject) => {
        if (failure !== null) return reject(failure);
        answer = resolve;
        fail = reject;
        worker.postMessage(messages);
      }),
  };
}
