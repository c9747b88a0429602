/**
 * The service worker of an exported course; `docs/tour.md` describes it. It knows no version of the course: each page
 * names its own files. Therefore a new worker can replace an old one at once, even while old pages are open.
 */
import { answerChangingFile, answerData, answerFixedFile, answerSandbox } from "./answer-file.ts";
import { answerPage } from "./answer-page.ts";
import { keepVisit } from "./keep.ts";
import type { Visit } from "./manifest.ts";
import { type FetchEvent, pagePathOf, pathOf, worker } from "./worker.ts";

worker.addEventListener("install", (event) => event.waitUntil(worker.skipWaiting()));

worker.addEventListener("message", (event) => {
  const visit = event.data as Visit;
  const handle = async () => {
    if (!visit.isControlled) await worker.clients.claim().catch(() => {});
    const isStored = await keepVisit(event.source, visit);
    event.ports[0]?.postMessage(isStored);
  };
  event.waitUntil(handle());
});

worker.addEventListener("fetch", (event) => {
  const answer = answerTo(event);
  if (answer !== null) event.respondWith(answer.catch(() => Response.error()));
});

/** Null leaves a request to the browser. */
function answerTo(event: FetchEvent): Promise<Response> | null {
  const { url, method, mode, destination } = event.request;
  const path = pathOf(url);
  if (method !== "GET" || path === null) return null;
  if (mode === "navigate" && path.startsWith("generated/sandbox/")) return answerSandbox(event, path);
  if (mode === "navigate" && path.startsWith("embed/")) return null; // embeds are never stored
  if (mode === "navigate") return answerPage(event, pagePathOf(url) ?? path);
  if (/^(?:_next\/static|generated|assets)\//.test(path)) return answerFixedFile(event, path);
  if (/^(?:search|docs\/(?:search|names)|lessons\/[^/]+\/notebook)\.json$/.test(path))
    return answerData(event, path);
  return destination === "image" ? answerChangingFile(event, path) : null;
}
