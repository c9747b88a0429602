import { manifestIn } from "./manifest.ts";
import { isUnreachable, retryUnlessStored } from "./requests.ts";
import { files, isHtml, manifestHeader, manifestOf, noteTab, pages, tabs } from "./stores.ts";
import { type FetchEvent, home, worker } from "./worker.ts";

/** Answers for a page: always from the host if it can be reached, so that a reader never sees an old version online. */
export async function answerPage(event: FetchEvent, page: string): Promise<Response> {
  const response = await retryUnlessStored(
    () => fetch(event.request, { cache: "no-cache" }),
    () => pages.get(page),
  );
  if (response.type !== "error" && !isUnreachable(response)) {
    if (response.ok && isHtml(response)) event.waitUntil(leaveIfReplaced(response.clone()).catch(() => {}));
    return response;
  }
  const stored = await pages.get(page);
  if (stored !== undefined) {
    await noteTab(event.resultingClientId, stored.headers.get(manifestHeader) ?? "").catch(() => {});
    return stored;
  }
  if (await pages.get(`${page}/`))
    return Response.redirect(`${home}${page}/${new URL(event.request.url).search}`);
  return (await offlinePage(event)) ?? response;
}

/** The page that lists the stored lessons; null if nothing is stored. */
async function offlinePage({ resultingClientId }: FetchEvent): Promise<Response | null> {
  const all = await Promise.all(
    (await pages.paths()).map(async (page) => ({ page, manifest: await manifestOf(pages, page) })),
  );
  const newest = all.at(-1)?.manifest;
  const template = newest && (await files.get(newest.offlinePage));
  if (!template) return null;
  await noteTab(resultingClientId, newest.path).catch(() => {});
  const links = all
    .flatMap(({ page, manifest }) => (manifest?.lesson ? [{ page, ...manifest.lesson }] : []))
    .sort((one, other) => one.place - other.place)
    .map(({ page, title }) => `<li><a href="${home}${page}">${title}</a></li>`);
  const text = await template.text();
  // The template of a translated course has its own sentences in comments.
  const none =
    /<!--noLessons (.*?)-->/s.exec(text)?.[1] ??
    "<p>No lesson is stored yet. This browser stores each lesson that you open with a connection.</p>";
  const stored =
    /<!--storedLessons (.*?)-->/s.exec(text)?.[1] ??
    "<p>You can read, edit and run these lessons without a connection:</p>";
  const list = links.length === 0 ? none : `${stored}<ul>${links.join("")}</ul>`;
  const html = text.replace("<!--lessons-->", () => list);
  return new Response(html, { status: 503, headers: { "Content-Type": "text/html; charset=utf-8" } });
}

/** Removes this worker and its caches if something else now lives at the course's address, such as a development server. */
async function leaveIfReplaced(page: Response) {
  if (manifestIn(await page.text()) !== null) return;
  const own = await fetch(location.href, { cache: "no-store" });
  if (own.status !== 404) return;
  await worker.registration.unregister();
  await Promise.all([files, pages, tabs].map((store) => store.removeAll()));
}
