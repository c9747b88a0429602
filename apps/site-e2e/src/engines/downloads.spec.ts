/** Each engine reports a broken download in its own way. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { type BadNetwork, openBadNetwork } from "../bad-network.ts";
import { withoutServiceWorkers } from "../course.ts";
import { openLossyHost } from "../lossy-host.ts";
import { folderOf } from "../sites.ts";
import { expect, test as base } from "./fixtures.ts";
import { Tab } from "./tab.ts";

const test = base.extend<{ network: BadNetwork }>({
  network: async ({ site, driver }, use) => {
    const network = await openBadNetwork(site.url);
    const removeScript = await driver.addInitScript(withoutServiceWorkers);
    await use(network);
    await removeScript();
    network.close();
  },
  tab: ({ driver, network }, use) => use(new Tab(driver, network.url)),
});

test.afterEach(async ({ driver }) => {
  await driver.open("about:blank");
  await driver.takeErrors(); // the browser reports each request that failed
});

test("a page says that its first files are cut, and then gets them", async ({ tab, network }) => {
  const fault = network.cut(/\.(?:css|js)$/);
  await tab.driver.open(`${network.url}lessons/system-models/`);
  await tab.setTimeLimit("long");
  await tab.text("body > p[role=alert]").toContain("Parts of this page have not loaded");
  await expect.poll(() => fault.hits.join()).toContain(".js");
  fault.end();
  await tab.count("body > p[role=alert]").toBe(0);
  expect(await tab.driver.evaluate(() => getComputedStyle(document.body).marginTop)).toBe("0px");
  await tab.run("timeouts");
});

for (const [name, files] of Object.entries({ "a module": /protocols-ping/, "a late script": "Cell sandbox" }))
  test(`a run says that ${name} is cut, and the next one works`, async ({ tab, network }) => {
    const fault = network.cut(files);
    await tab.open();
    await tab.run("timeouts", /^not run yet/);
    await tab.text("#cell-timeouts").toContain("could not be loaded");
    fault.end();
    await tab.run("timeouts");
  });

test("after a cut sandbox, Stop and Run request it anew", async ({ tab, network }) => {
  const fault = network.cut(/generated\/sandbox/);
  await tab.open();
  await tab.press("timeouts", "Run");
  await expect.poll(() => fault.hits).not.toEqual([]);
  fault.end();
  // WebKit may count a second click on this button as a double click, which does not stop a run.
  await tab.text("#cell-timeouts .lc-run:focus").toBe("Stop");
  await tab.driver.press("Enter");
  await tab.status("timeouts").toMatch(/^stopped/);
  await tab.run("timeouts");
});

test("a lesson is stored although one request in five fails, and then works offline", async ({
  driver,
  site,
}) => {
  const host = await openLossyHost(site.url, 1);
  const tab = new Tab(driver, host.url);
  try {
    await driver.open(`${host.url}lessons/system-models/`);
    await tab.count("script[data-offline][data-state=stored]").toBe(1);
  } finally {
    host.close();
  }
  expect(host.dropped).not.toEqual([]);
  const sizes = await driver.evaluate(storedSizes);
  expect(sizes).not.toEqual([]);
  const partial = sizes.filter(({ path, size }) => size !== statSync(join(folderOf("root"), path)).size);
  expect(partial).toEqual([]);
  await tab.reload();
  await tab.run("gst");
});

/** Runs in the page. */
async function storedSizes() {
  const cache = await caches.open((await caches.keys()).find((name) => name.includes(" files "))!);
  const sizes = [];
  for (const request of await cache.keys()) {
    const { size } = await (await cache.match(request))!.blob();
    sizes.push({ path: new URL(request.url).pathname, size });
  }
  return sizes;
}
