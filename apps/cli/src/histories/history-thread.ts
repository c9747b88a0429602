/** The thread that examines histories, one for each message. The main thread stays free to answer Ctrl+C. */
import { getHeapStatistics } from "node:v8";
import { parentPort } from "node:worker_threads";
import { type CheckedReport, examine, type ExamineProgress, type Report } from "@lightcone/histories/examine";
import { decodeExport } from "@lightcone/mdx/encodings";
import type { FromThread, Job } from "./examiner.ts";
import { present } from "./present.ts";

const post = (message: FromThread) => parentPort!.postMessage(message);

const damaged = "some bytes do not fit the byte order mark of this file: save it as UTF-8";

/** The time between two messages about progress. */
const pauseMs = 100;

/**
 * The part of the heap at which the thread gives up. At the limit itself, V8 collects garbage for minutes, and one
 * large allocation can end the whole process.
 */
const fullHeap = 0.92;

parentPort!.on("message", async ({ bytes, file, command, hint }: Job) => {
  let postedAt = 0;
  let keysDone = 0;
  const onProgress = (progress: ExamineProgress) => {
    const now = Date.now();
    const { keys } = progress;
    const done = keys === null ? 0 : keys.valid + keys.invalid.length;
    // Up to a thousand keys, each result is sent at once, so that Ctrl+C loses none of them.
    if (now - postedAt < pauseMs && (done === keysDone || done > 1000)) return;
    postedAt = now;
    keysDone = done;
    post({ type: "progress", progress });
    const heap = getHeapStatistics();
    if (heap.used_heap_size > fullHeap * heap.heap_size_limit) post({ type: "full" });
  };
  const onPartial = (report: CheckedReport) => post({ type: "partial", report });
  const decoded = decodeExport(bytes, { mayBeCut: true });
  const report: Report =
    decoded === null
      ? { kind: "unreadable", file, line: null, reason: damaged }
      : examine(decoded.text, { ...command.options, file }, { onProgress, onPartial });
  post({ type: "done", presented: await present(report, command, hint) });
});
