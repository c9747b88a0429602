import { running } from "../running.ts";
import { Request, type RequestInit, type Response } from "./messages.ts";
import type { URL } from "./url.ts";

/** Calls the node that the URL's host names. Without an answer, it waits until its signal aborts it. */
export function fetch(input: string | URL | Request, init?: RequestInit): Promise<Response> {
  return running("fetch").calls.make(() => new Request(input, init));
}
