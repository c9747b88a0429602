/** The operations of a workload's clients as requests, and the responses as their outcomes. */
import { type Effect, effects, type Request as ClientRequest } from "@lightcone/simulation";
import { isRecord } from "@lightcone/simulation/parts";
import type { Process } from "./process.ts";
import { parsedBody } from "./scenes/bodies.ts";
import { Stream } from "./web/body.ts";
import type { Response } from "./web/messages.ts";
import { becomesGet } from "./web/redirects.ts";
import { isRedirect } from "./web/statuses.ts";
import { percentEncoded } from "./web/utf8.ts";

const { reply, refuse } = effects<never>();

export type Incoming = {
  readonly path: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
};

/** How the operations of clients become requests, and the responses their outcomes. */
export type Clients = {
  /** If false, the other nodes redirect a client to the entry service. */
  readonly mayAskAnyNode: boolean;
  requestOf(process: Process, request: ClientRequest): Incoming;
  outcomeOf(id: string, response: Response): Effect[];
};

export const workloadClients: Clients = { mayAskAnyNode: false, requestOf, outcomeOf };

/** An operation may also be a text, and a client gets every answer, also the error of a server. */
export const sceneClients: Clients = {
  mayAskAnyNode: true,
  requestOf(process, request) {
    const { id, operation } = request;
    if (typeof operation !== "string") return requestOf(process, request);
    const [, method, path, body = null] = /^([A-Z]+) (\/\S*)(?: (.+))?$/s.exec(operation) ?? [];
    if (method === undefined || path === undefined)
      return process.fail(
        `the operation "${operation}" is not a request. Write a method, a path and perhaps a body, as in "POST /orders one lamp".`,
        null,
      );
    if (body !== null && (method === "GET" || method === "HEAD"))
      process.fail(
        `the operation "${operation}" has a body, which ${method} does not allow. Use a query, or POST.`,
        null,
      );
    return { method, path, body, headers: { "idempotency-key": keyOf(id) } };
  },
  outcomeOf(id, response) {
    const result = resultOf(response, parsedBody);
    return [response.status < 400 ? reply(id, result) : refuse(id, result ?? response.status)];
  },
};

/**
 * An id begins with its client's name. Services may pass the key on in recorded messages, so it differs from the id only where
 * a header lacks a character, or where the id itself looks encoded.
 */
const keyOf = (id: string): string =>
  percentEncoded(String(id), /[\0\r\n\u0100-\u{10ffff}]|%(?=[\dA-F]{2})/gu);

function requestOf(process: Process, { id, operation }: ClientRequest): Incoming {
  const {
    f = "",
    path = null,
    method = "GET",
    body = null,
    headers: own = {},
  } = Object(operation) as Partial<Incoming> & { readonly f?: string };
  if (!isRecord(own as unknown))
    process.fail('the headers of an operation must be an object, such as { "x-tenant": "7" }.', null);
  const headers = {
    "content-type": "application/json",
    "idempotency-key": keyOf(id),
    ...Object.fromEntries(Object.entries(own).map(([name, value]) => [name.toLowerCase(), String(value)])),
  };
  if (path === null) return { path: `/${f}`, method: "POST", headers, body: JSON.stringify(operation) };
  const isText = typeof body === "string" && !headers["content-type"].includes("json");
  return {
    path,
    method: method.toUpperCase(),
    headers,
    body: body === null || isText ? body : JSON.stringify(body),
  };
}

export const locationOf = (response: Response): string | null =>
  isRedirect(response.status) ? response.headers.get("location") : null;

/** The request that follows a redirect, as in `fetch`. */
export function redirected(request: Incoming, status: number, path: string): Incoming {
  return { ...request, path, ...(becomesGet(request.method, status) && { method: "GET", body: null }) };
}

/** A client cannot tell whether an operation happened after most errors of a server, so it gets no answer to those. */
function outcomeOf(id: string, response: Response): Effect[] {
  const { status } = response;
  if (status < 400) return [reply(id, resultOf(response))];
  return status < 500 || status === 503
    ? [{ type: "refuse", id, error: resultOf(response) ?? status, status }]
    : [];
}

function resultOf(response: Response, parse: (text: string) => unknown = JSON.parse): unknown {
  const text = response.body && Stream.take(response.body);
  if (text === null || text === "") return null;
  return response.headers.get("content-type")?.includes("json") ? parse(text) : text;
}
