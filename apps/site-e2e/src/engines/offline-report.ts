/** These functions run in the page. They show why a stored page does not work. */

/** The files that a stored page needs and the cache does not have, each with its page. */
export async function missingFiles(): Promise<string[]> {
  const missing: string[] = [];
  for (const cacheName of await caches.keys()) {
    const [, kind, home = ""] = cacheName.split(" ");
    if (kind !== "pages") continue;
    const pages = await caches.open(cacheName);
    const files = await caches.open(cacheName.replace(kind, "files"));
    const stored = new Set((await files.keys()).map(({ url }) => url));
    for (const page of await pages.keys()) {
      const path = String((await pages.match(page))?.headers.get("Lightcone-Manifest"));
      const manifest = (await (await files.match(home + path))?.json()) as { needed: string[] } | undefined;
      for (const file of [path, ...(manifest?.needed ?? [])])
        if (!stored.has(home + file)) missing.push(`${file} for ${page.url}`);
    }
  }
  return missing;
}

/** The failed requests of the page, and the steps that enable its Run buttons, in their order. */
export async function describePage() {
  const requests = [
    ...performance.getEntriesByType("navigation"),
    ...performance.getEntriesByType("resource"),
  ] as PerformanceResourceTiming[];
  const button = document.querySelector(".lc-run");
  const silence = new Promise((resolve) => setTimeout(resolve, 5_000, "no answer"));
  return {
    address: location.href,
    heading: document.querySelector("h1")?.textContent ?? null,
    hasServiceWorker: navigator.serviceWorker.controller !== null,
    // A browser that reports no status lists no request here.
    failedRequests: requests
      .filter(({ responseStatus }) => responseStatus === 0 || responseStatus >= 400)
      .map(({ name, responseStatus }) => `${name} (status ${responseStatus})`),
    // A request has no entry until it has ended.
    unansweredScripts: [...document.querySelectorAll<HTMLScriptElement>("script[src]:not([nomodule])")]
      .map(({ src }) => src)
      .filter((src) => !requests.some(({ name }) => name === src)),
    hasRequestedScripts: document.querySelector("script[src][async]") !== null,
    isHydrated: Object.keys(button ?? {}).some((key) => key.startsWith("__react")),
    databases: await Promise.race([indexedDB.databases().catch(String), silence]),
  };
}
