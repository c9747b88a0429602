import { downloadForPage, isOnHost, missingOf, pauseStoring, storeAll } from "./download.ts";
import { filesOf } from "./manifest.ts";
import { fetchWhole, retryUnlessStored, type WholeResponse, withRetries } from "./requests.ts";
import { copyOf, files, manifestOf, tabs } from "./stores.ts";
import type { FetchEvent } from "./worker.ts";

/**
 * Answers for a file with a hash in its name: from the cache if possible. Only the files of a manifest are ever stored, so
 * those of a development server always come from that server.
 */
export async function answerFixedFile(event: FetchEvent, path: string): Promise<Response> {
  const [stored, manifest] = await Promise.all([files.get(path), manifestOf(tabs, event.clientId)]);
  if (manifest?.editor.includes(path)) {
    const missing = await missingOf(manifest.editor);
    // A part of Monaco would start and then fail. After this error, the page uses the light editor.
    if (!(await isOnHost(missing))) return Response.error();
    const answer = stored ?? (await downloadForPage(path));
    event.waitUntil(storeAll(missing));
    return answer;
  }
  if (stored !== undefined) return stored;
  if (manifest !== null && filesOf(manifest).includes(path)) return downloadForPage(path);
  const response = await withRetries(() => fetch(event.request));
  return event.request.destination === "worker" ? copyOf(response) : response;
}

/** Answers for a picture or another file whose name stays when its content changes: from the host if possible. */
export async function answerChangingFile({ request, clientId }: FetchEvent, path: string): Promise<Response> {
  const stored = async () => {
    const listed = await listedAs(clientId, path);
    return (listed ? await files.get(listed) : undefined) ?? files.get(encoded(path), true);
  };
  const response = await retryUnlessStored(() => fetch(request), stored);
  return response.ok ? response : ((await stored()) ?? response);
}

/** Answers for a changing file with data, such as the search. One download serves both the page and the cache. */
export async function answerData(event: FetchEvent, path: string): Promise<Response> {
  const listed = await listedAs(event.clientId, path);
  if (listed === undefined) return answerChangingFile(event, path);
  // The listed path has the hash of the content, so a stored copy belongs to the page's version.
  const loaded = (await files.get(listed)) ?? (await downloadForPage(listed).catch(() => null));
  return loaded ?? answerChangingFile(event, path);
}

/** The path of a file in the manifest of a tab, with the hash in its query. */
async function listedAs(tab: string, path: string): Promise<string | undefined> {
  const manifest = await manifestOf(tabs, tab);
  const start = `${encoded(path)}?`;
  return manifest ? filesOf(manifest).find((file) => file.startsWith(start)) : undefined;
}

const encoded = (path: string) => path.split("/").map(decodeURIComponent).map(encodeURIComponent).join("/");

/**
 * Answers for the sandbox document. A frame with the attribute `sandbox` never asks a service worker, so the page leaves it
 * out, and this header gives the document the same restrictions and its opaque origin.
 */
export async function answerSandbox({ request }: FetchEvent, path: string): Promise<Response> {
  const response = copyOf((await files.get(path)) ?? (await fetchSandbox(request.url)));
  response.headers.append("Content-Security-Policy", "sandbox allow-scripts");
  response.headers.delete("X-Frame-Options"); // a copy that is older than the host's rules for embeds would be refused in them
  return response;
}

function fetchSandbox(url: string): Promise<WholeResponse> {
  const loading = fetchWhole(url);
  pauseStoring(loading);
  return loading;
}
