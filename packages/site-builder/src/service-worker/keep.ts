/** Stores the pages that a reader opens, and removes the files that no page needs any more. */
import { missingOf, storeAll } from "./download.ts";
import { filesOf, type Manifest, manifestIn, type Visit } from "./manifest.ts";
import { fetchWhole } from "./requests.ts";
import { files, headersOf, manifestHeader, manifestOf, noteTab, pages, tabs } from "./stores.ts";
import { home, pagePathOf, pathOf, type Tab, worker } from "./worker.ts";

/** Visits are handled one after another, so that one never removes the files that another has just stored. */
let queue: Promise<unknown> = Promise.resolve();

/** Handles the visit of a page, and returns whether the page is now available offline. It never rejects. */
export async function keepVisit(tab: Tab, visit: Visit): Promise<boolean> {
  const page = pagePathOf(tab.url);
  if (page === null) return false;
  await noteTab(tab.id, visit.manifest).catch(() => {});
  const turn = queue.then(async () => {
    await keep(tab, page, visit).catch(() => {}); // without a network or without space, the stored pages stay as they are
    await removeUnused().catch(() => {});
    return isComplete(page).catch(() => false);
  });
  queue = turn;
  return turn;
}

/** Whether a page is stored with all files that it needs. The browser may have lost a file since an earlier visit. */
async function isComplete(page: string): Promise<boolean> {
  const manifest = await manifestOf(pages, page);
  return manifest !== null && (await missingOf(manifest.needed)).length === 0;
}

async function keep(tab: Tab, page: string, { manifest: own, loaded, savesData, hasGesture = true }: Visit) {
  // The open page comes first. It may be older than the page that the host has now.
  await storeAll([own]);
  const open = await manifestOf(tabs, tab.id);
  if (open !== null) await storeAll(open.needed);
  const hadExtras = await hasExtras();
  const current = await keepPage(page);
  if (open !== null) {
    const used = new Set(loaded.map(pathOf));
    await storeAll(filesOf(open).filter((path) => used.has(path)));
    if (open.editor.some((path) => used.has(path))) await storeAll(open.editor);
  }
  if (current === null || savesData) return;
  // A page of an earlier version would keep all files of that version in the cache.
  for (const other of await pages.paths())
    if ((await manifestOf(pages, other))?.version !== current.version) await keepPage(other);
  // The reader's notebook may import any module. A new version must not take the extras away from a reader who had them.
  if (hasGesture || page === "notebook/" || hadExtras)
    await storeAll([...new Set((await extrasByPage()).flat())]);
}

/** The extras of each stored page. */
async function extrasByPage(): Promise<(readonly string[])[]> {
  const manifests = await Promise.all((await pages.paths()).map((page) => manifestOf(pages, page)));
  return manifests.map((manifest) => manifest?.extras ?? []);
}

/** Whether any stored page has all its extras. */
async function hasExtras(): Promise<boolean> {
  const stored = new Set(await files.paths());
  return (await extrasByPage()).some(
    (extras) => extras.length > 0 && extras.every((path) => stored.has(path)),
  );
}

/** Stores the host's current version of a page, and returns its manifest. If a needed file is missing, the old version stays. */
async function keepPage(page: string): Promise<Manifest | null> {
  const response = await fetchWhole(home + page, { cache: "no-cache", priority: "low" });
  if (response.status === 404) await pages.remove(page);
  const html = new TextDecoder().decode(response.body);
  const path = response.status === 200 ? manifestIn(html) : null;
  if (path === null || !(await storeAll([path]))) return null;
  const manifest = (await (await files.get(path))!.json()) as Manifest;
  if (!(await storeAll(manifest.needed))) return null;
  if (manifest.movedTo !== null && (await keepPage(manifest.movedTo)) === null) return null;
  const headers = headersOf(response);
  headers.set(manifestHeader, path);
  await pages.put(page, new Response(html, { headers }));
  return manifest;
}

/** Removes the files that belong neither to a stored page nor to an open tab. If it cannot read one of them, it removes nothing. */
async function removeUnused() {
  const open = (await worker.clients.matchAll({ includeUncontrolled: true })).filter(
    ({ url, frameType }) => frameType !== "nested" && pathOf(url) !== null,
  );
  const manifests = await Promise.all([
    ...open.map(({ id }) => manifestOf(tabs, id)),
    ...(await pages.pathsOrFail()).map((page) => manifestOf(pages, page)),
  ]);
  // A tab that has not reported its visit yet may need any file.
  if (!manifests.every((manifest) => manifest !== null)) return;
  const used = new Set(manifests.flatMap((manifest) => [manifest.path, ...filesOf(manifest)]));
  for (const path of await files.paths()) if (!used.has(path)) await files.remove(path);
  for (const id of await tabs.paths()) if (!open.some((tab) => tab.id === id)) await tabs.remove(id);
}
