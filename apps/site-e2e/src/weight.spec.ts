import { readFileSync } from "node:fs";
import { brotliCompressSync, gzipSync } from "node:zlib";
import type { Response } from "@playwright/test";
import { firstLoads } from "@lightcone/site-builder/measure";
import { expect, test } from "./course.ts";
import { folderOf } from "./sites.ts";

/** The most bytes of script files that a lesson may load before the reader does anything, in addition to a page without cells, gzipped. */
const most = 18_300;

/**
 * The same with Brotli, as the site is served, and including the scripts inside the lesson's HTML. A page without cells loads at most
 * 2 kB more than an empty one (`npm run measure` builds one for comparison). So a lesson loads at most 20 kB more than an empty page.
 */
const mostServed = 18_000;

test("a lesson first loads only a little more script than a page without cells", async () => {
  const loads = await firstLoads(folderOf("root"), "");
  const plain = loads.get("/glossary/")!;
  const lessons = [...loads].filter(([address]) => address.startsWith("/lessons/"));
  expect(lessons.length).toBeGreaterThan(0);
  for (const [address, bytes] of lessons) expect(bytes - plain, address).toBeLessThan(most);
});

test("a lesson loads no more in the background before the reader begins to use it", async ({
  course,
  page,
}) => {
  const loaded = async (path: string) => {
    const scripts = new Set<string>();
    const note = (response: Response) => {
      const { pathname } = new URL(response.url());
      if (pathname.endsWith(".js")) scripts.add(pathname);
    };
    page.on("response", note);
    await course.open(path);
    await expect(page.getByRole("button", { name: "Search" })).toBeEnabled();
    const cards = page.locator(".lc-card");
    if ((await cards.count()) > 0) await expect(cards).toHaveAttribute("data-ready", "true");
    for (const run of await page.getByRole("button", { name: "Run", exact: true }).all())
      await expect(run).toBeEnabled();
    await page.waitForLoadState("networkidle");
    page.off("response", note);
    return [...scripts].map((path) => readFileSync(folderOf("root") + path, "utf8"));
  };
  const plain = await loaded("glossary/");
  const lesson = await loaded("lessons/system-models/");
  const html = readFileSync(`${folderOf("root")}/lessons/system-models/index.html`, "utf8");
  const inline = html.match(/<script(?![^>]* (?:src|type)=)[^>]*>[^]*?<\/script>/g)!.join("");
  const sizeOf = (scripts: string[], compress: (text: string) => Buffer) =>
    scripts.reduce((sum, text) => sum + compress(text).length, 0);
  const own = lesson.filter((script) => !plain.includes(script));
  const spared = plain.filter((script) => !lesson.includes(script));

  expect(sizeOf(plain, gzipSync)).toBeGreaterThan(100_000);
  expect(sizeOf(own, gzipSync) - sizeOf(spared, gzipSync)).toBeLessThan(most);
  expect(sizeOf([...own, inline], brotliCompressSync) - sizeOf(spared, brotliCompressSync)).toBeLessThan(
    mostServed,
  );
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
