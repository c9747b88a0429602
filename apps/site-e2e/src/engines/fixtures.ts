import { type Driver, type Engine, startBrowser } from "@lightcone/config/engines";
import { expect, test as base } from "../course.ts";
import { withRealCourse, withSite } from "../sites.ts";
import { Tab } from "./tab.ts";

export { expect } from "../course.ts";

export type EngineOptions = { readonly engine: Engine };

export const test = base.extend<{ tab: Tab; realTab: Tab }, EngineOptions & { driver: Driver }>({
  engine: ["chromium", { option: true, scope: "worker" }],

  driver: [
    async ({ engine }, use) => {
      const driver = await startBrowser(engine);
      await use(driver);
      await driver.close();
    },
    { scope: "worker" },
  ],

  /** A new reader of the test course. Each test has a server of its own, so it has a new origin without saved work. */
  tab: ({ driver }, use) => withSite("root", ({ url }) => visit(new Tab(driver, url), use)),

  /** A new reader of the real course. */
  realTab: ({ driver }, use) => withRealCourse(({ url }) => visit(new Tab(driver, url), use)),
});

/** Every error of the browser fails the test, unless the test takes it. */
async function visit(tab: Tab, use: (tab: Tab) => Promise<void>): Promise<void> {
  await use(tab);
  const errors = await tab.driver.takeErrors();
  await tab.driver.open("about:blank");
  await tab.driver.takeErrors(); // leaving a page cancels its requests
  expect.soft(errors, "errors of the browser").toEqual([]);
}
