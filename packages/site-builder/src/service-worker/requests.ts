/** Requests that survive a bad network: the worker repeats those that fail, break off or hang. */

/** If one request in five fails, four attempts fail for one file in 625. Without a network, they all fail at once. */
const mostAttempts = 4;

/** How long the first attempt may receive nothing. Each further one gets this much more, because the host may just be slow. */
const silenceMs = 10_000;

/** The same, once a page asks for a file that is already on its way. The reader is probably trying again. */
const shortSilenceMs = 2_000;

/** A proxy sends these statuses if it cannot reach the host. */
export const isUnreachable = ({ status }: { readonly status: number }): boolean =>
  [502, 503, 504].includes(status);

/** Repeats a request until it reaches the host. The outcome of the last attempt counts in any case. */
export async function withRetries<Answer extends { readonly status: number }>(
  request: (attempt: number) => Promise<Answer>,
): Promise<Answer> {
  for (let attempt = 1; attempt < mostAttempts; attempt++) {
    const answer = await request(attempt).catch(() => null);
    if (answer !== null && !isUnreachable(answer)) return answer;
  }
  return request(mostAttempts);
}

/** A request can take minutes to fail, so a file with a stored copy waits for only one. Never rejects. */
export function retryUnlessStored(
  request: () => Promise<Response>,
  stored: () => Promise<Response | undefined>,
): Promise<Response> {
  const next = async (attempt: number) => (attempt > 1 && (await stored()) ? Response.error() : request());
  return withRetries(next).catch(() => Response.error());
}

/** A response whose body has arrived completely. */
export type WholeResponse = {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Uint8Array<ArrayBuffer>;
};

const running = new Map<string, { readonly result: Promise<WholeResponse>; hurry(): void }>();

/** Requests a file and reads all of it. Calls for the same file share a download. Only storing has a low priority. */
export function fetchWhole(url: string, options: RequestInit = {}): Promise<WholeResponse> {
  const key = `${options.method ?? "GET"} ${url}`;
  const known = running.get(key);
  if (known !== undefined) {
    if (options.priority !== "low") known.hurry();
    return known.result;
  }
  let watchdog: Watchdog;
  const result = withRetries((attempt) => {
    watchdog = startWatchdog(attempt);
    const cache = attempt > 1 ? "reload" : "default"; // the browser may have kept the broken copy
    return readWhole(url, { cache, ...options }, watchdog).finally(watchdog.stop);
  }).finally(() => running.delete(key));
  running.set(key, { result, hurry: () => watchdog.hurry() });
  return result;
}

async function readWhole(url: string, options: RequestInit, watchdog: Watchdog): Promise<WholeResponse> {
  const { status, headers, body } = await fetch(url, { ...options, signal: watchdog.signal });
  const reader = body?.getReader();
  const parts: Uint8Array[] = [];
  for (;;) {
    watchdog.reset();
    const part = (await reader?.read())?.value;
    if (part === undefined) break;
    parts.push(part);
  }
  const whole = joined(parts);
  // WebKitGTK reports no error if a response with `Connection: close` ends early.
  const isComparable = options.method !== "HEAD" && !headers.has("Content-Encoding");
  if (isComparable && whole.length < Number(headers.get("Content-Length")))
    throw new Error(`Only a part of ${url} has arrived.`);
  return { status, headers, body: whole };
}

function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    all.set(part, offset);
    offset += part.length;
  }
  return all;
}

type Watchdog = ReturnType<typeof startWatchdog>;

/** Aborts a silent request. Ignoring it would not do: Chromium's cache makes the next request for the file wait for it. */
function startWatchdog(attempt: number) {
  const limitMs = attempt * silenceMs;
  const controller = new AbortController();
  const timers: ReturnType<typeof setTimeout>[] = [];
  const abortAfter = (ms: number) => void timers.push(setTimeout(() => controller.abort(), ms));
  const stop = () => timers.splice(0).forEach((timer) => clearTimeout(timer));
  abortAfter(limitMs);
  return {
    signal: controller.signal,
    stop,
    hurry: () => abortAfter(attempt * shortSilenceMs),
    reset() {
      stop();
      abortAfter(limitMs);
    },
  };
}
