import {
  type CheckedReport,
  type ExamineProgress,
  type Report,
  stoppedReport,
} from "@lightcone/diagrams/reports";
import { type Answer, refused, type Request } from "./messages.ts";

export type CheckListener = {
  /** Gets the partial reports of a request, and then its final one. */
  readonly onReport: (index: number, report: Report) => void;
  readonly onStatus: (index: number, status: string) => void;
  readonly onEnd: () => void;
};

/** The part of a `Worker` that `runChecks` uses. */
export type Checker = Pick<Worker, "postMessage" | "terminate" | "onmessage" | "onerror">;

/** `stop` reports what is known about all unfinished files. After `cancel`, the listener hears nothing. */
export type RunningChecks = { readonly stop: () => void; readonly cancel: () => void };

const startWorker = (): Checker =>
  new Worker(new URL("./check.worker.ts", import.meta.url), { type: "module" });

const noWorker =
  "the checker did not start, or ran out of memory. Load the page again while you are online, or use the command `lightcone check-history`";

/** Checks files one after another in a worker. A check cannot be interrupted, so stopping it ends the worker. */
export function runChecks(
  requests: readonly Request[],
  listener: CheckListener,
  start = startWorker,
): RunningChecks {
  const worker = start();
  let index = 0;
  let partial: CheckedReport | null = null;
  let progress: ExamineProgress | null = null;

  const cancel = () => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
    index = requests.length;
  };
  /** Ends the work, and gives each unfinished file a report. */
  const end = (reportOn: (file: string, isCurrent: boolean) => Report) => {
    const current = index;
    cancel();
    for (let left = current; left < requests.length; left++)
      listener.onReport(left, reportOn(requests[left]!.options.file, left === current));
    listener.onEnd();
  };
  const stop = () =>
    end((file, isCurrent) =>
      isCurrent ? stoppedReport(file, partial, progress) : stoppedReport(file, null, null),
    );
  const next = () => {
    partial = null;
    progress = null;
    if (index === requests.length) return stop();
    listener.onStatus(index, "Reading the file");
    worker.postMessage(requests[index]);
  };

  worker.onerror = () =>
    end((file, isCurrent) =>
      isCurrent && partial ? stoppedReport(file, partial, progress) : refused(file, noWorker),
    );
  worker.onmessage = ({ data }: MessageEvent<Answer>) => {
    if (data.kind === "progress") return listener.onStatus(index, (progress = data.progress).status);
    listener.onReport(index, data.report);
    if (data.kind === "partial") return void (partial = data.report);
    index += 1;
    next();
  };
  next();
  return { stop, cancel };
}
