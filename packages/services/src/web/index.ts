/** The globals of a service. Compiled code gets each of these names as a local binding. */
import { SimulatedDate } from "./date.ts";
import { SimulatedPromise } from "./promise.ts";

export { AbortController, AbortSignal, DOMException } from "./abort.ts";
export { crypto, SimulatedMath as Math } from "./chance.ts";
export { structuredClone } from "./clone.ts";
export { compiled } from "./compiled.ts";
export { performance } from "./date.ts";
export { fetch } from "./fetch.ts";
export { Headers } from "./headers.ts";
export { Request, Response } from "./messages.ts";
export { URLSearchParams } from "./search-params.ts";
export { clearInterval, clearTimeout, queueMicrotask, setInterval, setTimeout } from "./timers.ts";
export { URL } from "./url.ts";

const date = SimulatedDate as unknown as DateConstructor;
const promise = SimulatedPromise as unknown as PromiseConstructor;
export { date as Date, promise as Promise };
