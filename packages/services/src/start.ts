/** Starts a service, and explains the failure of a handler that was given in place of the function that returns it. */
import { type Process, wordsOf } from "./process.ts";
import type { ServiceContext } from "./types.ts";
import { SimulatedPromise } from "./web/promise.ts";

export const adviceOnHandler =
  "A service is called once, to start its node. If this one is a request handler, give a function that returns it: export const api = () => handler.";

const requestMembers = [
  "url",
  "method",
  "headers",
  "body",
  "signal",
  "json",
  "text",
  "formData",
  "arrayBuffer",
  "blob",
  "bytes",
  "clone",
];

/** The contexts in which a service has looked for a member of a request. That alone is no mistake: `{ url = "…" }` may be an option. */
const takenForRequests = new WeakSet<object>();

const watcher = {};
for (const name of requestMembers)
  Object.defineProperty(watcher, name, {
    get(this: object) {
      takenForRequests.add(this);
    },
  });

export const createContext = (fields: ServiceContext): ServiceContext =>
  Object.freeze(Object.assign(Object.create(watcher) as object, fields));

/** Must be called in a step of the process. */
export function startService(process: Process, context: ServiceContext): SimulatedPromise<unknown> {
  function explainHandler(error: unknown): void {
    if (takenForRequests.has(context))
      process.fail(
        `the service takes its argument for a request, and throws “${wordsOf(error)}”. ${adviceOnHandler}`,
        null,
        error,
      );
  }
  try {
    const started = SimulatedPromise.resolve<unknown>(process.service.call(undefined, context));
    // A failed start is not the error of a request that has waited for it.
    SimulatedPromise.watch(started, (outcome, reason) => {
      if (outcome !== "rejected") return;
      explainHandler(reason);
      process.rejections.set(context, { reason, site: process.site });
    });
    return started;
  } catch (error) {
    explainHandler(error);
    throw error;
  }
}
