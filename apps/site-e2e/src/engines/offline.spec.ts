/** The service worker in every engine. `../offline/` has the details, in Chromium. */
import { openHost } from "../offline/host.ts";
import { expect, test } from "./fixtures.ts";
import { describePage, missingFiles } from "./offline-report.ts";
import { Tab } from "./tab.ts";

test("a lesson that was only read works after a new version, and after the server has stopped", async ({
  driver,
}) => {
  const host = await openHost();
  const tab = new Tab(driver, host.url);
  // The long limit stretches every timer of one second, also the one after which WebKit stores a page. So it comes afterwards.
  const isStored = async () => {
    await tab.count("script[data-offline][data-state=stored]").toBe(1);
    await tab.settle();
  };
  const editAndRun = async (number: number) => {
    await tab.enter("timeouts", `import { ping } from "lightcone/protocols/ping"; typeof ping + ${number};`);
    await tab.output("timeouts").toContain(`function${number}`);
  };
  try {
    for (const path of ["lessons/first-run/", "lessons/system-models/"]) {
      await driver.open(host.url + path);
      await isStored();
    }
    // The host no longer has Monaco, so the light editor opens.
    await host.publish("three networks", "other networks");
    await editAndRun(1);
    await driver.reload();
    await tab.text("main").toContain("other networks");
    await isStored();

    await host.stop();
    expect(await driver.evaluate(missingFiles)).toEqual([]);
    await driver.open(`${host.url}map/`);
    await tab.text("h1").toBe("You are offline");
    await tab.count("li").toBe(2);
    await tab.open();
    await tab.run("gst");
    await editAndRun(2);
    expect(await driver.evaluate(() => document.querySelector("iframe")!.contentDocument)).toBeNull();

    await tab.open("lessons/first-run/");
    await tab.run("rounds");
  } catch (error) {
    const report = {
      page: await driver.evaluate(describePage).catch(String),
      missingFiles: await driver.evaluate(missingFiles).catch(String),
      errors: await driver.takeErrors().then((all) => [...new Set(all)], String),
    };
    throw new Error(`The test failed in this state: ${JSON.stringify(report, null, 2)}`, { cause: error });
  } finally {
    await host.close();
    await driver.open("about:blank");
    await driver.takeErrors(); // the browser reports each request that failed
  }
});
