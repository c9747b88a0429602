import { openBadNetwork } from "../bad-network.ts";
import { expect, test } from "./fixtures.ts";

for (const [name, files] of Object.entries({ script: "lc-slide-bar", "style sheet": /\.css/ }))
  test(`the next press gets past a ${name} that hangs`, async ({ tab, driver, site }) => {
    const network = await openBadNetwork(site.url);
    try {
      await tab.open(`${network.url}lessons/first-run/`);
      const fault = network.hang(files);
      await tab.click(".lc-present");
      await tab.text(".lc-not-loaded-dialog").toContain("could not be loaded"); // these drivers have no fake clock
      expect(fault.hits).not.toEqual([]);
      fault.end();
      await tab.click(".lc-not-loaded-dialog button");
      await tab.count(".lc-slide-bar").toBe(1);
    } finally {
      await driver.open("about:blank");
      network.close();
      await driver.takeErrors(); // the browser reports each request that failed
    }
  });
