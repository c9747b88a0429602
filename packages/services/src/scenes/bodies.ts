/** The body that a route gets, and the response for the value that it returns. */
import type { Process } from "../process.ts";
import { Stream } from "../web/body.ts";
import { Response } from "../web/messages.ts";
import { byteLengthOf } from "../web/utf8.ts";

const JSON_START = /^\s*(?:[[{"\d-]|true|false|null)/;

export function parsedBody(text: string): unknown {
  if (text === "") return undefined;
  // The error of the parser costs as much as a whole call.
  if (!JSON_START.test(text)) return text;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** `route` is the name of the route, such as "GET /likes". A read that finds nothing gets null, so that `json()` works. */
export function responseOf(process: Process, route: string, result: unknown): Response {
  if (result instanceof Response) return result;
  if (result === undefined && !route.startsWith("GET ")) return new Response(null, { status: 204 });
  if (typeof result === "function" || typeof result === "symbol")
    process.fail(
      `${route} returned a ${typeof result}, which cannot be sent. Return a text, a number, data or a Response.`,
    );
  const body = JSON.stringify(result ?? null, (_, value: unknown) => sendable(process, route, value));
  return new Response(body, { headers: { "content-type": "application/json" } });
}

/** The answer to HEAD, which has the status and the headers of the answer to GET. The server refuses a used body. */
export function withoutBody(response: Response): Response {
  const { body, bodyUsed, status, headers } = response;
  if (body === null || bodyUsed) return response;
  const head = new Response(null, { status, headers });
  head.headers.set("content-length", String(byteLengthOf(Stream.take(body))));
  return head;
}

/** JSON would turn these values into null or {}, and so hide what the code has computed. */
function sendable(process: Process, route: string, value: unknown): unknown {
  if (value instanceof Set) return [...value];
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Error || typeof value === "bigint") return String(value);
  if (typeof value === "number" && !Number.isFinite(value)) return String(value);
  if (typeof (Object(value) as { then?: unknown }).then === "function")
    process.fail(`the answer to ${route} contains a promise, which cannot be sent. Put \`await\` before it.`);
  return value;
}
