/** Bad downloads of what every run needs: the page's first files, the sandbox document and the modules for cells. */
import type { Page } from "@playwright/test";
import { test } from "./bad-network.ts";
import { expect } from "./course.ts";

const noticeIn = (page: Page) =>
  page.getByRole("alert").filter({ hasText: "Parts of this page have not loaded" });

const sandbox = /generated\/sandbox/;
const module = /protocols-ping/;

// With a data saver, nothing loads before the press.
test.use({ isLight: true });

test("a page recovers from cut styles, scripts, modules and a refused sandbox, without a reload @quick", async ({
  course,
  page,
  network,
}) => {
  const cell = course.cell("timeouts");
  await test.step("styles and scripts", async () => {
    const fault = network.cut(/\.(?:css|js)$/);
    await course.open();
    await expect(noticeIn(page)).toBeInViewport();
    await expect.poll(() => fault.hits.join()).toContain(".js");
    fault.end();
    await page.keyboard.press("Shift");
    await expect(cell.button("Run")).toBeEnabled();
    await expect(noticeIn(page)).toHaveCount(0);
    await expect(page.locator("body")).toHaveCSS("margin", "0px");
  });

  await test.step("a module", async () => {
    const fault = network.cut(module);
    await cell.run(/^not run yet/);
    await expect(cell.locator).toContainText("could not be loaded");
    fault.end();
  });

  await test.step("the sandbox", async () => {
    let requests = 0;
    await page.route(sandbox, (route) =>
      ++requests === 1 ? route.abort("connectionreset") : route.continue(),
    );
    await cell.run();
    expect(requests).toBeGreaterThan(1);
  });
});

test("if its style sheets hang, a page shows its text and a notice until they arrive", async ({
  course,
  page,
  network,
}) => {
  const fault = network.hang(/\.css$/);
  await page.goto(`${network.url}lessons/system-models/`, { waitUntil: "commit" });
  await expect(noticeIn(page)).toBeInViewport();
  await expect(page.locator("h1")).toBeVisible();
  fault.release();
  await expect(noticeIn(page)).toHaveCount(0);
  await course.cell("timeouts").run();
});

test("a first script that hangs is requested again", async ({ course, page, network }) => {
  const fault = network.hang("lc-run");
  await page.clock.install();
  await course.open(undefined, "domcontentloaded");
  await expect.poll(() => fault.hits).not.toEqual([]);
  fault.end();
  await page.clock.fastForward(20_000);
  await course.cell("timeouts").run();
  await expect(noticeIn(page)).toHaveCount(0);
});

for (const [name, files] of Object.entries({ "the sandbox": sandbox, "a module": module })) {
  test(`if ${name} hangs, the run ends with a message, and the next one works`, async ({
    course,
    page,
    network,
  }) => {
    const fault = network.hang(files);
    const cell = course.cell("timeouts");
    await page.clock.install();
    await course.open();
    await cell.button("Run").click();
    await expect.poll(() => fault.hits).not.toEqual([]);
    await expect(async () => {
      await page.clock.fastForward(20_000);
      expect(await cell.locator.innerText()).toContain("This could not be loaded.");
    }).toPass();
    fault.end();
    await cell.run();
  });

  for (const hasServiceWorker of [false, true])
    test.describe(hasServiceWorker ? "with a service worker" : "without a service worker", () => {
      test.use({ hasServiceWorker });

      test(`if ${name} hangs, Stop and Run request it anew`, async ({ course, page, network }) => {
        const fault = network.hang(files);
        const cell = course.cell("timeouts");
        await course.open();
        if (hasServiceWorker) await expect.poll(() => fault.hits).not.toEqual([]); // the worker is storing it
        await cell.button("Run").click();
        await expect.poll(() => fault.hits.length).toBeGreaterThan(hasServiceWorker ? 1 : 0);
        await cell.button("Stop").click();
        await expect(cell.status).toHaveText("stopped");
        fault.end();
        await cell.run();
        await expect(page.locator("script[data-offline]")).toHaveAttribute(
          "data-state",
          hasServiceWorker ? "stored" : "unsupported",
        );
      });
    });
}
