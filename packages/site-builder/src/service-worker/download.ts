import { fetchWhole, type WholeResponse } from "./requests.ts";
import { copyOf, files, isHtml } from "./stores.ts";
import { home } from "./worker.ts";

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
  return copyOf((await loading).response);
}

/** Calls that share a download also store it only once. */
const writes = new WeakMap<WholeResponse, Promise<void>>();

/** Loads a file of a manifest and tries to store it. Rejects if the host does not send the whole file. */
async function download(path: string, priority: RequestPriority) {
  const response = await fetchWhole(home + path, { priority });
  // Some hosts, and the login pages of public networks, answer every address with a page.
  if (response.status !== 200 || (isHtml(response) && !path.endsWith(".html")))
    throw new Error(`The host did not send ${path}.`);
  const write = writes.get(response) ?? files.put(path, copyOf(response));
  writes.set(response, write);
  const isStored = await write.then(
    () => true,
    () => false,
  );
  return { response, isStored };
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

/** Whether the host can be reached and still has all these files. The browser's own cache is not asked. */
export const isOnHost = async (paths: readonly string[]): Promise<boolean> =>
  (await Promise.all(paths.map(exists))).every(Boolean);

const exists = (path: string) =>
  fetchWhole(home + path, { method: "HEAD", cache: "no-store" }).then(
    ({ status }) => status === 200 || status === 405, // a host may not know HEAD
    () => false,
  );
