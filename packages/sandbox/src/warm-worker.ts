import type { RunRequest } from "@lightcone/cells/runtime";
import { afterMessages } from "./after-messages.ts";
import {
  type FromFrame,
  fromWorker,
  read,
  type ToIdleWorker,
  type ToWarmWorker,
  type ToWorker,
} from "./messages.ts";
import { type Run, startRun } from "./run.ts";

/**
 * A worker that is kept for runs in quick succession, such as while a slider is dragged. Its code is already compiled,
 * and it remembers the results of the last run. The first run starts it, unless it is reserved.
 */
export type WarmWorker = {
  /** Runs a chain in the warm worker. Long work continues in new workers, as in any run. */
  run(options: Parameters<typeof startRun>[0]): Run;
  /** Starts the worker ahead of its first run, unless there is one. */
  reserve(spawn: () => Worker): void;
  /** Ends the worker. */
  leave(): void;
};

export function openWarmWorker(): WarmWorker {
  let worker: Worker | null = null;
  let port: MessagePort | null = null;

  const leave = () => {
    worker?.terminate();
    if (port !== null) port.onmessage = null; // queued messages must not be mistaken for those of another run
    port?.close();
    worker = port = null;
  };

  /** Sends a chain to the worker, and starts the worker if there is none. */
  const assign = (request: RunRequest, spawn: () => Worker): MessagePort => {
    if (port !== null) {
      const task: ToWarmWorker = { request };
      port.postMessage(task);
      return port;
    }
    const { port1: ours, port2: theirs } = new MessageChannel();
    worker ??= spawn();
    const task: ToWorker = { type: "stay", request };
    worker.postMessage(task, [theirs]);
    return (port = ours);
  };

  return {
    leave,
    reserve(spawn) {
      if (worker !== null) return;
      try {
        worker = spawn();
        worker.onerror = leave;
        worker.postMessage({ type: "expect", chain: [] } satisfies ToIdleWorker);
      } catch {
        leave(); // the run that needs it will report the error
      }
    },
    run(options) {
      const { request, spawn, send } = options;
      let isOver = false;
      let isBroken = false;
      let sentOutputs = 0;
      let successor: Run | null = null;
      const end = () => {
        if (!isOver) leave();
        isOver = true;
        successor?.end();
      };
      const fail = (reason: string) => {
        if (isOver) return leave(); // it crashed between two runs
        end();
        send({ type: "crashed", reason: reason.slice(0, 1_000) });
      };
      const finish = (message: FromFrame) => {
        isOver = true;
        send(message);
      };
      const hear = ({ data }: MessageEvent<unknown>) => {
        const message = read(fromWorker, data);
        if (message === null || message.type === "part") return fail("it sent an invalid message");
        if (isOver || (isBroken && message.type !== "output")) return; // see `startRun`
        if (message.type === "progress") send({ ...message, effort: message.events });
        else if (message.type === "loop") send(message);
        else if (message.type === "done") finish(message);
        else if (message.type === "output") {
          sentOutputs += 1;
          send(message);
        } else {
          isOver = true; // the chain has reached long work, or the worker is spoiled
          leave();
          successor = startRun({ ...options, sentOutputs });
        }
      };
      try {
        assign(request, spawn).onmessage = hear;
        worker!.onerror = (event) => {
          if (isOver) return fail("");
          if (!isBroken) afterMessages(() => isOver || fail(event.message ?? "")); // the next run may have started
          isBroken = true;
        };
      } catch (cause) {
        fail(String(cause));
      }
      return { end };
    },
  };
}
