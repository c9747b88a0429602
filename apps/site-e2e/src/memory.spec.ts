/**
 * Cells that fill the memory. If that happens before the time limit of the page, the browser ends the process of their frame.
 * Playwright then believes that the whole page has crashed, so the test looks at the page through a second connection.
 */
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { findBrowser } from "@lightcone/config/browser";
import { type Browser, type CDPSession, chromium, type Page } from "@playwright/test";
import { type Canary, expect, saveData, test, withoutServiceWorkers } from "./course.ts";
import { endless, type Hostile } from "./hostile/hostile.ts";
import { playOn } from "./hostile/play.ts";
import { bombs } from "./hostile/table.ts";

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Starts a browser that keeps running if Playwright believes that a page has crashed. */
async function withBrowser(
  flags: readonly string[],
  use: (connect: () => Promise<Browser>) => Promise<void>,
): Promise<void> {
  const port = await freePort();
  const found = findBrowser()!;
  const args = [...found.args, ...flags, `--remote-debugging-port=${port}`];
  const browser = await chromium.launch({ executablePath: found.path, args });
  try {
    await use(() => chromium.connectOverCDP(`http://127.0.0.1:${port}`));
  } finally {
    await browser.close();
  }
}

const lessonIn = (browser: Browser): Page =>
  browser
    .contexts()
    .flatMap((context) => context.pages())
    .find((page) => page.url().includes("/lessons/"))!;

/** Runs a hostile cell on a new page. When `isOver` resolves, looks at the page through another connection. */
async function attack(
  hostile: Hostile,
  site: string,
  canary: Canary,
  isOver: (page: Page) => Promise<unknown>,
  { hasServiceWorker = false, hasSmallHeap = false },
): Promise<void> {
  await withBrowser(hasSmallHeap ? ["--js-flags=--max-old-space-size=128"] : [], async (connect) => {
    const first = await connect();
    const page = await first.contexts()[0]!.newPage();
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.addInitScript(saveData);
    if (!hasServiceWorker) await page.addInitScript(withoutServiceWorkers);
    await page.goto(new URL("lessons/system-models/", site).href);
    if (hasServiceWorker) await expect(page.locator("script[data-state=stored]")).toBeAttached();
    const session = await page.context().newCDPSession(page);
    await playOn(page, canary.url).begin(hostile, note);
    await isOver(page);
    await expectNextRun(session);
    await first.close();

    const second = await connect();
    const play = playOn(lessonIn(second), canary.url);
    await play.ends(hostile);
    await play.explains(hostile);
    await play.keepsWork(hostile, note);
    expect(canary.requests).toEqual([]);
    await second.close();
  });
}

/** The run right after the hostile one works. The frame may die at any moment, which only a plain session survives. */
async function expectNextRun(session: CDPSession): Promise<void> {
  const use = async (selector: string, member: string): Promise<unknown> => {
    const expression = `document.querySelector("${selector}")?.${member}`;
    return (await session.send("Runtime.evaluate", { expression })).result.value;
  };
  await expect.poll(() => use("#cell-gst [data-status]", "textContent")).toMatch(/^failed/);
  await use("#cell-timeouts .lc-run", "click()");
  await expect.poll(() => use("#cell-timeouts .lc-output", "textContent")).toBe(`"${note}"`);
  await use("iframe", "remove()"); // Playwright cannot connect to a page with a dead frame
}

async function crashFrame(page: Page): Promise<void> {
  const frame = page.frames().find((each) => each !== page.mainFrame())!;
  const process = await page.context().newCDPSession(frame); // the frame has its own process
  const crashed = page.waitForEvent("crash");
  void process.send("Page.crash").catch(() => null); // a dead process does not answer
  await crashed;
}

const note = "the reader's own";

// Filling the usual heap of gigabytes takes all cores for seconds, so only the first cell does. The others fill a small one.
for (const hostile of bombs)
  test(`memory: ${hostile.name}`, async ({ site, canary }) => {
    await attack(
      hostile,
      site.url,
      canary,
      (page) => {
        const ended = page.locator("#cell-gst [data-turn]:not([data-status=running])").waitFor();
        return Promise.race([page.waitForEvent("crash"), ended.catch(() => null)]);
      },
      { hasSmallHeap: hostile !== bombs[0] },
    );
  });

for (const hasServiceWorker of [false, true])
  test(`the process of the frame ends${hasServiceWorker ? ", under the service worker" : ""}`, async ({
    site,
    canary,
  }) => {
    const [loop] = endless(["a loop that says so", `console.log("begun"); for (;;);`]) as [Hostile];
    await attack(
      loop,
      site.url,
      canary,
      async (page) => {
        await expect(page.locator("#cell-gst .lc-output")).toContainText("begun");
        await crashFrame(page);
      },
      { hasServiceWorker },
    );
  });

test("the process of the frame ends after the time limit", async ({ site, canary }) => {
  const [loop] = endless(["a loop", "for (;;);"]) as [Hostile];
  const crashLate = async (page: Page) => {
    await playOn(page, canary.url).ends(loop);
    await crashFrame(page);
  };
  await attack(loop, site.url, canary, crashLate, {});
});
