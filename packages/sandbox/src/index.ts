export { createSandbox } from "./create-sandbox.ts";
export type { EntryPointCode } from "./messages.ts";
export type { Forecast, RunListener, Sandbox, SandboxOptions } from "./sandbox.ts";
