import { type Driver, type Engine, startBrowser } from "@lightcone/config/engines";
import { expect, test as base, withoutServiceWorkers } from "../course.ts";
import { type Site, withRealCourse, withSite } from "../sites.ts";
import { lastingErrors } from "./lasting-errors.ts";
import { Tab } from "./tab.ts";

export { expect } from "../course.ts";

export type EngineOptions = { readonly engine: Engine };

type OfWorker = EngineOptions & { readonly driver: Driver; readonly realSite: Site };

export const test = base.extend<{ tab: Tab; realTab: Tab; newReader: Tab }, OfWorker>({
  engine: ["chromium", { option: true, scope: "worker" }],

  driver: [
    async ({ engine }, use) => {
      const driver = await startBrowser(engine);
      await use(driver);
      await driver.close();
    },
    { scope: "worker" },
  ],

  realSite: [async ({}, use) => withRealCourse(use), { scope: "worker" }],

  /** A new reader of the test course. Each test has a server of its own, so it has a new origin without saved work. */
  tab: ({ driver, hasServiceWorker }, use) =>
    withSite("root", ({ url }) => visit(new Tab(driver, url), hasServiceWorker, use)),

  /** A reader of the real course. These tests save no work, so they share an origin and the browser's cache. */
  realTab: ({ driver, realSite, hasServiceWorker }, use) =>
    visit(new Tab(driver, realSite.url), hasServiceWorker, use),

  /** A reader of the real course who saves work. The origin may be shared, so this reader gets a new browser. */
  newReader: async ({ engine, realSite, hasServiceWorker }, use) => {
    const driver = await startBrowser(engine);
    await visit(new Tab(driver, realSite.url), hasServiceWorker, use).finally(() => driver.close());
  },
});

/** Every error of the browser fails the test, unless the test takes it. */
async function visit(tab: Tab, hasServiceWorker: boolean, use: (tab: Tab) => Promise<void>): Promise<void> {
  const removeScript = hasServiceWorker ? null : await tab.driver.addInitScript(withoutServiceWorkers);
  await use(tab);
  await removeScript?.();
  const reported = await tab.driver.takeErrors();
  const errors = reported.length === 0 ? [] : await tab.driver.evaluate(lastingErrors, reported);
  await tab.driver.open("about:blank");
  await tab.driver.takeErrors(); // leaving a page cancels its requests
  expect.soft(errors, "errors of the browser").toEqual([]);
}
