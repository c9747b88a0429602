import type { Page } from "@playwright/test";
import { type Course, expect, saveData, test } from "./course.ts";
import { savedEdits } from "./saved-work.ts";

/** Returns a function that lists what the page has asked its sandbox to run or to prepare, as JSON. */
async function watchSandbox(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const sent: unknown[] = [];
    Object.assign(globalThis, { sent });
    MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
      apply(post, port, args) {
        const { request, rehearsal, expected } = args[0] ?? {};
        if (["run", "prepare"].includes(args[0]?.type)) sent.push({ request, rehearsal, expected });
        return Reflect.apply(post, port, args);
      },
    });
  });
  return () => page.evaluate(() => JSON.stringify(Reflect.get(globalThis, "sent")));
}

function watchDownloads(page: Page): () => string[] {
  const addresses: string[] = [];
  page.on("request", (request) => addresses.push(request.url()));
  return () => addresses.filter((address) => address.includes("/generated/"));
}

async function scrollTo(course: Course, id: string): Promise<void> {
  await expect(course.cell("timeouts").button("Run")).toBeEnabled();
  await course.cell(id).locator.evaluate((cell) => cell.scrollIntoView({ behavior: "instant" }));
}

test("a lesson loads the sandbox when a slider is on the screen, and Monaco not even then @quick", async ({
  course,
  page,
}) => {
  const downloads = watchDownloads(page);
  const sent = await watchSandbox(page);
  await page.setViewportSize({ width: 1280, height: 400 });
  await course.open();
  await expect(course.cell("timeouts").button("Run")).toBeEnabled();
  await page.waitForLoadState("networkidle");
  expect(downloads()).toEqual([]);

  await scrollTo(course, "gst");
  await expect.poll(sent).toContain('"id":"gst"');
  expect(await sent()).not.toContain('"request"');
  expect(await page.evaluate(() => "MonacoEnvironment" in globalThis)).toBe(false);
  await page.getByRole("slider", { name: "GST" }).press("ArrowLeft");
  await expect(course.cell("gst").locator.locator(".lc-output")).toContainText("GST at 425 ms");
});

const reasonsToWait = {
  "with Save-Data": saveData,
  "in a hidden tab": () => Object.defineProperty(document, "hidden", { value: true }),
};
for (const [reason, script] of Object.entries(reasonsToWait))
  test(`a lesson prepares nothing ${reason}`, async ({ course, page }) => {
    const downloads = watchDownloads(page);
    await page.addInitScript(script);
    await page.clock.install();
    await course.open();
    await scrollTo(course, "gst");
    await expect(course.cell("gst").locator).toBeInViewport();
    await page.clock.runFor(5_000);
    await page.evaluate(() => fetch(location.href)); // earlier requests have been reported by then
    expect(downloads()).toEqual([]);
  });

test("a saved edit does not reach the sandbox while the reader reads", async ({ course, page }) => {
  const sent = await watchSandbox(page);
  await course.open();
  await course.cell("gst").write("// my own code");
  await expect.poll(async () => (await savedEdits(page)).length).toBe(1);
  await page.goto("about:blank");
  await course.open();
  await expect(course.cell("gst").locator).toContainText("my own code");
  await scrollTo(course, "gst");
  await expect.poll(sent).not.toBe("[]");
  await scrollTo(course, "slow-or-dead");
  await expect.poll(sent).toContain('"id":"slow-or-dead"');
  expect(await sent()).not.toContain("my own code");
});

test("a lesson is painted before its scripts load", async ({ course, page }) => {
  // After 3 s, scripts load in any case. On a busy machine, that could be earlier than the first text.
  await page.addInitScript(() => {
    const later = window.setTimeout;
    window.setTimeout = ((run: TimerHandler, ms?: number) =>
      later(run, ms === 3_000 ? 600_000 : ms)) as typeof later;
  });
  await course.open();
  await expect(course.cell("timeouts").button("Run")).toBeEnabled();
  const { paintedAt, askedAt } = await page.evaluate(() => ({
    paintedAt: performance.getEntriesByName("first-contentful-paint")[0]!.startTime,
    askedAt: performance
      .getEntriesByType("resource")
      .filter(({ name }) => name.endsWith(".js"))
      .map(({ startTime }) => startTime),
  }));
  expect(askedAt.length).toBeGreaterThan(0);
  expect(Math.min(...askedAt)).toBeGreaterThanOrEqual(paintedAt);
});
