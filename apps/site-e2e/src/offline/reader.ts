import type { Page } from "@playwright/test";
import { Course, expect, saveData, test as base } from "../course.ts";
import { type Host, openHost } from "./host.ts";

/** `course` is a new reader of the test's own host. Requests fail in these tests, so only uncaught errors fail a test. */
export const test = base.extend<{ host: Host }>({
  hasServiceWorker: true,
  host: async ({}, use) => {
    const host = await openHost();
    await use(host);
    await host.close();
  },
  course: async ({ page, host, isLight }, use) => {
    if (isLight) await page.addInitScript(saveData);
    const course = new Course(page, host.url);
    await use(course);
    expect(course.messages.filter((text) => !text.startsWith("Failed to load resource"))).toEqual([]);
  },
});

/** Waits until the service worker has handled the visit. */
export const expectState = (page: Page, state: "stored" | "failed" | "unsupported") =>
  expect(page.locator(`script[data-offline][data-state=${state}]`)).toBeAttached();

/** Opens a page, does nothing, and waits until the page is stored. */
export async function onlyRead(course: Course, path?: string): Promise<void> {
  await course.open(path);
  await expectState(course.page, "stored");
}

/** The addresses in one list of the manifest of an open lesson. */
export const listedAddresses = (page: Page, list: "extras" | "editor"): Promise<string[]> =>
  page.evaluate(async (name) => {
    const { offline } = document.querySelector<HTMLElement>("script[data-offline]")!.dataset;
    const manifest = (await (await fetch(`../../${offline}`)).json()) as Record<typeof name, string[]>;
    return manifest[name].map((path) => new URL(`../../${path}`, location.href).href);
  }, list);

/** Clicks on the title of an open lesson, and waits until the files that wait for a gesture are stored. */
export async function clickAndStoreExtras(page: Page): Promise<void> {
  const extras = await listedAddresses(page, "extras");
  expect(extras).not.toEqual([]);
  await page.locator("h1").click();
  await expect.poll(() => storedAddresses(page)).toEqual(expect.arrayContaining(extras));
}

/** Empties the browser's own cache, so that only the host or the service worker can answer. */
export async function clearHttpCache(page: Page): Promise<void> {
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
}

export async function goOffline({ page }: Course, host: Host): Promise<void> {
  await host.stop();
  await clearHttpCache(page);
}

/** The addresses in the caches of the origin. */
export const storedAddresses = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const all = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    );
    return all.flat().map(({ url }) => url);
  });

/** Runs a cell with a module that the lesson imports. */
export async function editAndRun(course: Course): Promise<void> {
  const cell = course.cell("timeouts");
  await cell.write('import { ping } from "lightcone/protocols/ping"; `${typeof ping} ${6 * 7}`;');
  await cell.run();
  await expect(cell.value).toContainText("function 42");
}
