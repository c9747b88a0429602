/** `node:events` for a loaded service. Node's emitter is synchronous, so only the functions that return promises are replaced. */
import { EventEmitter } from "node:events";
import { web } from "@lightcone/services";
import { unsupported } from "@lightcone/services/loader";

/** The error with which Node's modules reject when a signal aborts. */
export function abortErrorOf(signal: AbortSignal | undefined): Error {
  const error = new Error("The operation was aborted", { cause: signal?.reason });
  return Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}

type Source = EventEmitter | EventTarget;

/** Returns the function that removes the listener. */
function listen(source: Source, name: string, listener: (...values: unknown[]) => void): () => void {
  if ("on" in source) {
    source.on(name, listener);
    return () => source.removeListener(name, listener);
  }
  source.addEventListener(name, listener);
  return () => source.removeEventListener(name, listener);
}

const once = (source: Source, name: string, { signal }: { signal?: AbortSignal } = {}) =>
  new web.Promise((resolve, reject) => {
    const removals: (() => void)[] = [];
    const end = (settle: (value: unknown) => void, value: unknown) => {
      for (const remove of removals) remove();
      settle(value);
    };
    const abort = () => end(reject, abortErrorOf(signal));
    if (signal?.aborted) return abort();
    removals.push(listen(source, name, (...values) => end(resolve, values)));
    if ("on" in source) removals.push(listen(source, "error", (error) => end(reject, error)));
    if (signal !== undefined) removals.push(listen(signal, "abort", abort));
  });

/** Older packages call it without `new`. */
export function Emitter(this: object, options?: { captureRejections?: boolean }): void {
  if (options?.captureRejections) unsupported("captureRejections", "Catch errors in the listener.");
  Reflect.apply(EventEmitter, this, []);
}

Object.assign(Emitter, {
  prototype: EventEmitter.prototype,
  EventEmitter: Emitter,
  errorMonitor: EventEmitter.errorMonitor,
  defaultMaxListeners: EventEmitter.defaultMaxListeners,
  once,
});
for (const name of ["on", "addAbortListener", "getEventListeners", "getMaxListeners", "setMaxListeners"])
  Reflect.set(Emitter, name, () => unsupported(`${name} of node:events`, "Use the emitter's own methods."));
