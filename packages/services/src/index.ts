/** Ordinary async code, with `fetch`, timers and a small store, as a protocol of the simulator. */
import * as web from "./web/index.ts";

export { defineServices, type ServiceOptions } from "./define-services.ts";
export type { Routes } from "./scenes/routes.ts";
export { simulateServices } from "./scenes/simulate-services.ts";
export type { Handler, Service, ServiceContext, ServiceState, Store } from "./types.ts";
export { web };
