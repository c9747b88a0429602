import { parentPort, workerData } from "node:worker_threads";
import { type ExplorerTask, loadExploration, type Reply } from "./load-exploration.ts";

const task = workerData as ExplorerTask;
const explorer = (await loadExploration(task, null)).join(task.me, task.workers);
parentPort!.on("message", (messages: readonly Int32Array[]) =>
  parentPort!.postMessage(explorer(messages) satisfies Reply),
);
