import { Worker } from "node:worker_threads";
import {
  type CheckedReport,
  type ExamineProgress,
  type Report,
  stoppedReport,
} from "@lightcone/histories/examine";
import { builtFile } from "@lightcone/authoring/built";
import type { HistoryCommand } from "../commands/check-history.ts";
import { present, type Presented } from "./present.ts";

/** One file to examine. */
export type Job = {
  readonly bytes: Uint8Array;
  readonly file: string;
  readonly command: HistoryCommand;
  readonly hint: string | null;
};

export type FromThread =
  | { readonly type: "progress"; readonly progress: ExamineProgress }
  | { readonly type: "partial"; readonly report: CheckedReport }
  | { readonly type: "full" }
  | { readonly type: "done"; readonly presented: Presented };

/** Examines files in a thread, one after another. */
export type Examiner = {
  /** Never rejects. After the signal, or if the thread fails, the result has what was known until then. */
  examine(job: Job, signal: AbortSignal, onStatus: (status: string) => void): Promise<Presented>;
  end(): void;
};

const outOfMemory =
  "The check ran out of memory. Check a shorter run, or give Node more memory: NODE_OPTIONS=--max-old-space-size=8192.";

/** Starts the thread at once, so that it loads while the first file is read. A thread that fails is replaced. */
export function startExaminer(): Examiner {
  let thread: Thread | null = startThread();
  const end = () => {
    void thread?.worker.terminate();
    thread = null;
  };
  return {
    end,
    async examine(job, signal, onStatus) {
      const { worker, failure } = (thread ??= startThread());
      let partial: CheckedReport | null = null;
      let progress: ExamineProgress | null = null;
      let abort = () => {};
      const ended = await new Promise<Presented | string | null>((resolve) => {
        signal.addEventListener("abort", (abort = () => resolve(null)));
        if (signal.aborted) return abort();
        failure.listen(resolve);
        worker.on("message", (message: FromThread) => {
          if (message.type === "done") resolve(message.presented);
          else if (message.type === "full") resolve(outOfMemory);
          else if (message.type === "partial") partial = message.report;
          else onStatus((progress = message.progress).status);
        });
        const { buffer, byteLength } = job.bytes; // small buffers share their memory, so they must be copied
        worker.postMessage(job, buffer.byteLength === byteLength ? [buffer as ArrayBuffer] : []);
      });
      signal.removeEventListener("abort", abort);
      worker.removeAllListeners("message");
      if (ended !== null && typeof ended !== "string") return ended;
      end();
      const known = stoppedReport(job.file, partial, progress);
      return present(ended === null ? known : failed(known, ended), job.command);
    },
  };
}

/** The report after a failure of the thread. A violation that it had found still counts. */
function failed(known: Report, reason: string): Report {
  if (known.kind === "checked" && known.outcome === "invalid")
    return { ...known, notes: [...known.notes, reason] };
  return { kind: "unreadable", file: known.file, line: null, reason };
}

type Thread = {
  readonly worker: Worker;
  /** Gives the latest listener the reason why the thread has ended, also if it ended earlier. */
  readonly failure: { listen(listener: (reason: string) => void): void };
};

function startThread(): Thread {
  const worker = new Worker(builtFile("history-thread"));
  let reason: string | null = null;
  let notify: (reason: string) => void = () => {};
  worker.on("error", (error: NodeJS.ErrnoException) => {
    const isMemory = error.code === "ERR_WORKER_OUT_OF_MEMORY" || /allocation failed/i.test(error.message);
    reason = isMemory ? outOfMemory : `The check failed because of a bug in Lightcone: ${error.message}`;
    notify(reason);
  });
  const listen = (listener: typeof notify) => (reason === null ? void (notify = listener) : listener(reason));
  return { worker, failure: { listen } };
}
