import type { Tab } from "../waits/devices.ts";

/** The total blocking time of a page's first load, and the CPU time of its thread. */
export async function blockingTime({ page, site }: Tab, path: string): Promise<Record<string, number>> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(site + path, { timeout: 0 });
  const blockingMs = await page.evaluate(blockingMsWhenQuiet);
  const { metrics } = await session.send("Performance.getMetrics");
  if ((await page.locator(".lc-run:enabled").count()) === 0)
    throw new Error("The page has not enabled its Run buttons.");
  return {
    "blocking ms": blockingMs,
    "CPU ms": 1000 * metrics.find(({ name }) => name === "TaskDuration")!.value,
  };
}

/** Runs in the page. A task that spans the first paint counts only from that paint. */
async function blockingMsWhenQuiet(): Promise<number> {
  const quietMs = 5_000;
  const harmlessMs = 50;
  const tasks: PerformanceEntry[] = [];
  await new Promise((resolve) => {
    let timer = setTimeout(resolve, quietMs);
    const observer = new PerformanceObserver((entries) => {
      tasks.push(...entries.getEntriesByType("longtask"));
      clearTimeout(timer);
      timer = setTimeout(resolve, quietMs);
    });
    for (const type of ["longtask", "resource"]) observer.observe({ type, buffered: true });
  });
  const paintMs = performance.getEntriesByName("first-contentful-paint")[0]!.startTime;
  return tasks
    .map(({ startTime, duration }) => startTime + duration - Math.max(startTime, paintMs))
    .reduce((sum, ms) => sum + Math.max(0, ms - harmlessMs), 0);
}
