import { files, headersOf, isHtml } from "./stores.ts";
import { home } from "./worker.ts";

/** Lets calls with the same key share their work while it lasts. */
function shared<Value>() {
  const running = new Map<string, Promise<Value>>();
  return (key: string, work: () => Promise<Value>): Promise<Value> => {
    const result = running.get(key) ?? work().finally(() => running.delete(key));
    running.set(key, result);
    return result;
  };
}

const downloads = shared<{ body: ArrayBuffer; headers: Headers; isStored: boolean }>();

const pageDownloads = new Set<Promise<unknown>>();

/** Pauses `storeAll` until this download has ended. A low priority is not enough, because connections share a slow network equally. */
export function pauseStoring(loading: Promise<unknown>): void {
  const end = () => pageDownloads.delete(loading);
  pageDownloads.add(loading);
  loading.then(end, end);
}

/** Like `download`, for a file that a page is waiting for. */
export async function downloadForPage(path: string): Promise<Response> {
  const loading = download(path, "auto");
  pauseStoring(loading);
  return (await loading).response;
}

/** Loads a file of a manifest and tries to store it. Rejects if the host does not send the file. */
async function download(path: string, priority: RequestPriority) {
  const { body, headers, isStored } = await downloads(path, async () => {
    const response = await fetch(home + path, { priority });
    // Some hosts, and the login pages of public networks, answer every address with a page.
    if (!response.ok || (isHtml(response) && !path.endsWith(".html")))
      throw new Error(`The host did not send ${path}.`);
    const body = await response.arrayBuffer();
    const headers = headersOf(response);
    const isStored = await files.put(path, new Response(body, { headers })).then(
      () => true,
      () => false,
    );
    return { body, headers, isStored };
  });
  return { response: new Response(body, { headers }), isStored };
}

export async function missingOf(paths: readonly string[]): Promise<string[]> {
  const stored = new Set(await files.paths());
  return paths.filter((path) => !stored.has(path));
}

/** Browsers open six connections to a host. The others stay free for the page. */
const connections = 3;

/** Stores the files that are not stored yet, and returns whether all are. A full cache ends the downloads. */
export async function storeAll(paths: readonly string[]): Promise<boolean> {
  const waiting = await missingOf(paths);
  let isComplete = true;
  const work = async () => {
    for (let path = waiting.shift(); path !== undefined; path = waiting.shift()) {
      while (pageDownloads.size > 0) await Promise.allSettled(pageDownloads);
      const loaded = await download(path, "low").catch(() => null);
      if (loaded?.isStored !== true) isComplete = false;
      if (loaded?.isStored === false) waiting.length = 0;
    }
  };
  await Promise.all(Array.from({ length: connections }, work));
  return isComplete;
}

const checks = shared<boolean>();

/** Whether the host can be reached and still has all these files. The browser's own cache is not asked. */
export const isOnHost = (paths: readonly string[]): Promise<boolean> =>
  checks(paths.join(), async () => (await Promise.all(paths.map(exists))).every(Boolean));

const exists = (path: string) =>
  fetch(home + path, { method: "HEAD", cache: "no-store" }).then(
    ({ ok, status }) => ok || status === 405, // a host may not know HEAD
    () => false,
  );
