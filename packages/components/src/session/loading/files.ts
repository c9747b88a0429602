/** Loads files by their addresses. Each function rejects if the download fails or hangs, and its next call tries again. */
import { noteProgress, whenSilent, withinLimit } from "./limit.ts";
import { requestScript, requestText, retryAddress } from "./requests.ts";
import { retryAll } from "./retries.ts";

/** Asks once for a file. The signal aborts when another request for it has succeeded. */
type Request<T> = (address: string, signal: AbortSignal) => Promise<T>;

const texts = new Map<string, () => Promise<string>>();

/** Code stays in this map, because it must run only once. */
const programs = new Map<string, () => Promise<unknown>>();

export async function loadText(
  url: string,
  init: Pick<RequestInit, "priority" | "cache"> = {},
): Promise<string> {
  const request: Request<string> = (address, signal) => requestText(address, { ...init, signal });
  const attempt = texts.get(url) ?? attemptsAt(url, request, { showsProgress: true });
  texts.set(url, attempt);
  const text = await attempt();
  texts.delete(url);
  return text;
}

export const loadJson = async <T>(...file: Parameters<typeof loadText>): Promise<T> =>
  JSON.parse(await loadText(...file)) as T;

/** Loads an ES module that the site's bundler does not know. */
export const loadModule = <T>(url: string): Promise<T> =>
  loadProgram(url, (address) => import(/* turbopackIgnore: true */ /* @vite-ignore */ address));

/** Runs a classic script. */
export const loadScript = (url: string): Promise<void> =>
  loadProgram(url, (address) => requestScript(address, url));

function loadProgram<T>(url: string, run: (address: string) => Promise<T>): Promise<T> {
  const request: Request<T> = async (address, signal) => {
    // A repetition first fills the browser's cache. That shows progress, and can end if the first request was only slow.
    if (address !== url) await requestText(address, { signal });
    return run(address);
  };
  if (!programs.has(url)) programs.set(url, attemptsAt(url, request));
  return programs.get(url)!() as Promise<T>;
}

/** Returns a function that joins the current attempt, or starts the next one. The first request that succeeds answers all. */
function attemptsAt<T>(url: string, request: Request<T>, { showsProgress = false } = {}): () => Promise<T> {
  const arrived = new AbortController();
  let deliver: (value: T) => void;
  const delivery = new Promise<T>((resolve) => (deliver = resolve));
  let current: Promise<T> | null = null;
  let startedAt: number | null = null;

  function onArrival(value: T): T {
    deliver(value);
    arrived.abort();
    noteProgress();
    if (current === null) void retryAll(); // it has come after the limit
    return value;
  }

  function start(): Promise<T> {
    const own = request(startedAt === null ? url : retryAddress(url), arrived.signal).then(onArrival);
    startedAt = performance.now();
    const attempt = withinLimit(Promise.race([delivery, own]));
    attempt.catch(() => {
      if (current === attempt) current = null;
    });
    return (current = attempt);
  }

  return () => {
    if (arrived.signal.aborted) return delivery;
    if (current === null) return start();
    const joined = current;
    if (showsProgress) whenSilent(startedAt!, () => current === joined && !arrived.signal.aborted && start());
    return current;
  };
}
