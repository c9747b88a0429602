import { download, isOnHost, missingOf, storeAll } from "./download.ts";
import { filesOf } from "./manifest.ts";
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
    const answer = stored ?? (await download(path, "auto")).response;
    event.waitUntil(storeAll(missing));
    return answer;
  }
  if (stored !== undefined) return stored;
  if (manifest !== null && filesOf(manifest).includes(path)) return (await download(path, "auto")).response;
  const response = await fetch(event.request);
  return event.request.destination === "worker" ? copyOf(response) : response;
}

/** Answers for a picture or the search, whose name stays when its content changes: from the host if possible. */
export async function answerChangingFile({ request, clientId }: FetchEvent, path: string): Promise<Response> {
  const response = await fetch(request).catch(() => Response.error());
  if (response.ok) return response;
  const name = path.split("/").map(decodeURIComponent).map(encodeURIComponent).join("/");
  const manifest = await manifestOf(tabs, clientId);
  const listed = manifest && filesOf(manifest).find((file) => file.startsWith(`${name}?`));
  return (listed ? await files.get(listed) : undefined) ?? (await files.get(name, true)) ?? response;
}

/**
 * Answers for the sandbox document. A frame with the attribute `sandbox` never asks a service worker, so the page leaves it
 * out, and this header gives the document the same restrictions and its opaque origin.
 */
export async function answerSandbox({ request }: FetchEvent, path: string): Promise<Response> {
  const response = copyOf((await files.get(path)) ?? (await fetch(request.url)));
  response.headers.append("Content-Security-Policy", "sandbox allow-scripts");
  response.headers.delete("X-Frame-Options"); // a copy that is older than the host's rules for embeds would be refused in them
  return response;
}
