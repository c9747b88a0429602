import { openBadNetwork } from "../bad-network.ts";
import { expect, test } from "./fixtures.ts";

/** Runs in the page, because these drivers have no fake clock. */
function shortenLimit(): void {
  const later = window.originalTimeout!;
  window.setTimeout = ((run: () => void, ms?: number) =>
    later(run, ms === 20_000 ? 3_000 : ms)) as typeof setTimeout;
}

for (const [name, files] of Object.entries({ script: "lc-slide-bar", "style sheet": /\.css/ }))
  test(`the next press gets past a ${name} that hangs`, async ({ tab, driver, site }) => {
    const network = await openBadNetwork(site.url);
    try {
      await tab.open(`${network.url}lessons/first-run/`);
      await driver.evaluate(shortenLimit);
      const fault = network.hang(files);
      await tab.click(".lc-present");
      await tab.text(".lc-not-loaded-dialog").toContain("could not be loaded");
      await expect.poll(() => fault.hits).not.toEqual([]);
      fault.end();
      await driver.press("Enter");
      await tab.count(".lc-slide-bar").toBe(1);
    } finally {
      await driver.open("about:blank");
      network.close();
      await driver.takeErrors(); // the browser reports each request that failed
    }
  });
