import type { RunRequest } from "@lightcone/cells/runtime";
import { openCompiler } from "./compiler.ts";
import {
  areSameEntryPoints,
  type EntryPointCode,
  type FromFrame,
  hello,
  read,
  toFrame,
  type ToIdleWorker,
} from "./messages.ts";
import { openRehearsals } from "./rehearsals.ts";
import { openWarmWorker } from "./warm-worker.ts";
import { type Run, startRun } from "./run.ts";

/**
 * The whole program of the sandbox document. It works only inside another page and with an opaque origin. Opened on its
 * own, or in a frame without `sandbox`, it would run the code of strangers in the site's own origin. It accepts one
 * port from its parent.
 *
 * @param workerCode The worker as a classic script. It is passed as text, because an opaque origin cannot load a worker by URL.
 */
export function startFrame(workerCode: string): void {
  if (self.origin !== "null" || parent === self) return;

  const helpers = helpersFor(navigator);
  const accept = ({ source, data, ports: [port] }: MessageEvent) => {
    if (source !== parent || data !== hello || port === undefined) return;
    removeEventListener("message", accept);
    serve(port, spawner(new Blob([workerCode])), helpers);
  };
  addEventListener("message", accept);
}

/** More workers would use more memory for little benefit. */
const mostHelpers = 8;

/** `deviceMemory` is in gigabytes. Only Chromium reports it. */
type Device = { readonly hardwareConcurrency: number; readonly deviceMemory?: number };

/** The number of workers for long work: one for each core, but only one for each gigabyte of memory. */
export const helpersFor = ({ hardwareConcurrency, deviceMemory = mostHelpers }: Device): number =>
  Math.max(1, Math.min(mostHelpers, hardwareConcurrency, Math.floor(deviceMemory)));

/** Starts workers with the given entry points. The blob of the latest program is kept and used again. */
function spawner(workerCode: Blob): Spawn {
  let made: { readonly entryPoints: readonly EntryPointCode[]; readonly url: string } | null = null;
  return (entryPoints) => {
    if (made === null || !areSameEntryPoints(made.entryPoints, entryPoints)) {
      if (made !== null) URL.revokeObjectURL(made.url);
      const blob = new Blob(programOf(workerCode, entryPoints), { type: "text/javascript" });
      made = { entryPoints, url: URL.createObjectURL(blob) };
    }
    return new Worker(made.url);
  };
}

/**
 * The complete program of a worker with these entry points. They are passed as an argument that cells cannot access. Nothing
 * is loaded, because the document's policy allows no address.
 */
const programOf = (workerCode: Blob, entryPoints: readonly EntryPointCode[]): BlobPart[] => [
  "(function (LIGHTCONE_ENTRY_POINTS) {",
  workerCode,
  "\n})({",
  ...entryPoints.flatMap(({ name, code }) => [`${JSON.stringify(name)}: `, code, ",\n"]),
  "});\n",
];

type Spawn = (entryPoints: readonly EntryPointCode[]) => Worker;

/**
 * Runs the page's requests in new workers, and starts the next worker before it is needed. A worker is kept only for
 * runs that ask for it (`stays`), until a run comes that does not.
 */
export function serve(page: MessagePort, spawn: Spawn, helpers: number): void {
  let entryPoints: readonly EntryPointCode[] = []; // those of the latest run, because the next one probably needs the same
  let latest: RunRequest["chain"] = [];
  let expected: RunRequest["chain"] = []; // the cells that the page has announced, or that last ran without an error
  let idleWorker: Worker | null = null;
  let run: Run | null = null;
  let sharesCode = false; // such runs follow one another at once and need no parser, so warming up would only delay them
  const warmWorker = openWarmWorker();
  const compiler = openCompiler(() => spawn(entryPoints));

  const send = (message: FromFrame) => {
    if (message.type === "done" && message.error === null && !sharesCode) expected = latest;
    page.postMessage(message);
  };

  const announce = () => idleWorker?.postMessage({ type: "expect", chain: expected } satisfies ToIdleWorker);
  const prepare = () => {
    try {
      idleWorker = spawn(entryPoints);
      idleWorker.onerror = () => {
        idleWorker?.terminate();
        idleWorker = null;
      };
      if (!sharesCode) announce();
    } catch {
      idleWorker = null; // the run that needs one will report the error
    }
  };
  const take = () => {
    const worker = idleWorker ?? start();
    idleWorker = null;
    return worker;
  };
  const start = () => {
    try {
      return spawn(entryPoints);
    } catch (cause) {
      send({ type: "blocked" });
      throw cause; // ends the run
    }
  };

  const stay = (request: RunRequest): Run => {
    const sendAndPrepare = (message: FromFrame) => {
      send(message);
      if (message.type !== "done") return;
      run = null; // the worker now waits for the next run
      if (idleWorker === null) prepare(); // for a run that does not use the warm worker, or finds it unresponsive
    };
    return warmWorker.run({ request, helpers, spawn: take, send: sendAndPrepare });
  };

  const rehearsals = openRehearsals(
    (request, hear) => warmWorker.run({ request, helpers: 1, spawn: take, send: hear }),
    () => idleWorker ?? prepare(),
  );

  /** Ends the workers that have other entry points. Null stands for the same as before. */
  const adopt = (wanted: readonly EntryPointCode[] | null) => {
    if (wanted === null || areSameEntryPoints(entryPoints, wanted)) return;
    entryPoints = wanted;
    rehearsals.cancel();
    warmWorker.leave();
    idleWorker?.terminate();
    idleWorker = null;
  };

  page.onmessage = ({ data }) => {
    const message = read(toFrame, data);
    if (message?.type === "run") {
      const { request, stays, keepsWarmWorker } = message;
      rehearsals.cancel();
      run?.end();
      latest = request.chain;
      expected = [];
      sharesCode = request.sharesCode === true;
      adopt(message.entryPoints);
      if (!stays && !keepsWarmWorker) warmWorker.leave();
      const begin = sharesCode ? compiler.run : startRun;
      run = stays ? stay(request) : begin({ request, helpers, spawn: take, send });
      if (keepsWarmWorker) warmWorker.reserve(() => spawn(entryPoints));
    } else if (message?.type === "prepare" && run === null) {
      adopt(message.entryPoints);
      if (message.shared !== undefined) compiler.expect(message.shared);
      if (message.expected !== undefined) {
        expected = message.expected;
        sharesCode = false; // there is time to warm up, also for a worker that starts below
        announce();
      }
      if (message.rehearsal !== null) rehearsals.add(message.rehearsal);
      else if (idleWorker === null) prepare();
    } else if (message?.type === "end") {
      run?.end();
      run = null;
      idleWorker?.terminate();
      prepare();
      send({ type: "ready" });
    } else if (message?.type === "ping") send({ type: "pong" });
  };

  prepare();
  send({ type: "ready" });
}
