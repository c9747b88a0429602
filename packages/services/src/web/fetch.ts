import { running, unsupported } from "../running.ts";
import { Request, type RequestInit, type Response } from "./messages.ts";
import type { URL } from "./url.ts";

/** Calls the node that the URL's host names. Without an answer, a cell waits until its signal aborts the call. */
export function fetch(input: string | URL | Request, init?: RequestInit): Promise<Response> {
  const { calls, platform } = running("fetch");
  if (platform !== null) refuseOptions(Object(init) as Record<string, unknown>);
  return calls.make(() => new Request(input, init));
}

/** In Node, these options change whether a call fails. */
function refuseOptions({ dispatcher, integrity }: Record<string, unknown>): void {
  if (dispatcher)
    unsupported("the option dispatcher of fetch", "For a time limit, give signal: AbortSignal.timeout(ms).");
  if (integrity) unsupported("the option integrity of fetch", "Leave it out: no fault changes a body.");
}
