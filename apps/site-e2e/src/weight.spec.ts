import { expect, test } from "./course.ts";

test("a lesson loads neither Monaco nor the sandbox before the reader uses it @quick", async ({
  course,
  page,
}) => {
  const addresses: string[] = [];
  page.on("request", (request) => addresses.push(request.url()));
  await course.open();
  await expect(course.cell("timeouts").button("Run")).toBeEnabled();
  await page.waitForLoadState("networkidle");
  expect(addresses.filter((address) => address.includes("/generated/"))).toEqual([]);
  expect(await page.evaluate(() => "MonacoEnvironment" in globalThis)).toBe(false);
  await course.cell("timeouts").run();
  expect(addresses.join()).toContain("/generated/sandbox/");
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
