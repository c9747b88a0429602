/** The three caches of a course. A cache that the browser refuses counts as empty, except in `pathsOrFail`. */
import type { Manifest } from "./manifest.ts";
import type { WholeResponse } from "./requests.ts";
import { home } from "./worker.ts";

function storeNamed(name: string) {
  // All courses of an origin share its caches, so the name contains the course's address.
  const cacheName = `lightcone-offline ${name} ${home}`;
  const orElse = async <Value>(empty: Value, read: () => Promise<Value>) => read().catch(() => empty);
  const pathsOrFail = async () =>
    (await (await caches.open(cacheName)).keys()).map(({ url }) => url.slice(home.length));
  return {
    get: (path: string, ignoreSearch = false) =>
      orElse(undefined, async () => caches.match(home + path, { cacheName, ignoreSearch })),
    paths: () => orElse([], pathsOrFail),
    /** Rejects if the cache cannot be read. Use it if an empty list would cause a removal. */
    pathsOrFail,
    /** Rejects if the cache is full or refused. */
    put: async (path: string, response: Response) =>
      (await caches.open(cacheName)).put(home + path, response),
    remove: (path: string) => orElse(false, async () => (await caches.open(cacheName)).delete(home + path)),
    removeAll: () => orElse(false, async () => caches.delete(cacheName)),
  };
}

export type Store = ReturnType<typeof storeNamed>;

/** Files with a hash in their path, including manifests. Pages of different versions share the files that are equal. */
export const files = storeNamed("files");

/** The pages that the reader has opened. A page is stored after all files that it needs. */
export const pages = storeNamed("pages");

/** One empty entry for each open tab, by its id. The browser may end a service worker at any time, so a variable would not do. */
export const tabs = storeNamed("tabs");

/** The header in which an entry of `pages` or `tabs` names its manifest. */
export const manifestHeader = "Lightcone-Manifest";

export const noteTab = (id: string, manifest: string): Promise<void> =>
  tabs.put(id, new Response("", { headers: { [manifestHeader]: manifest } }));

/** The manifest of a stored page or of a tab, and its path; null if it is not stored. */
export async function manifestOf(store: Store, key: string): Promise<(Manifest & { path: string }) | null> {
  const path = (await store.get(key))?.headers.get(manifestHeader);
  const manifest = path && (await (await files.get(path))?.json().catch(() => null));
  return manifest ? { ...(manifest as Manifest), path } : null;
}

/**
 * The headers for a copy of a response. The copy has no address of its own: browsers refuse a redirected response for a
 * document, and a worker would lose the parameters in its address.
 */
export function headersOf(response: Response | WholeResponse): Headers {
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length", "Vary"]) headers.delete(name);
  return headers;
}

export const copyOf = (response: Response | WholeResponse): Response =>
  new Response(response.body, { status: response.status, headers: headersOf(response) });

export const isHtml = ({ headers }: Response | WholeResponse): boolean =>
  headers.get("Content-Type")?.startsWith("text/html") ?? false;
