import { findBrowser } from "@lightcone/config/browser";
import { expect, test } from "../course.ts";
import { savedEdits } from "../saved-work.ts";

const heapMegabytes = 64;
const { path, args } = findBrowser()!;
test.use({
  launchOptions: {
    executablePath: path,
    args: [...args, `--js-flags=--max-old-space-size=${heapMegabytes}`],
  },
});

test.beforeEach(({ context }) =>
  context.addInitScript(() => {
    Object.defineProperty(navigator, "deviceMemory", { value: 1 });
    Object.defineProperty(navigator, "hardwareConcurrency", { value: 8 });
  }),
);

const longSweep = `import { ping } from "@lightcone/protocols/ping";
import { sweep, synchronous, systemModel } from "@lightcone/simulation";
const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
const summary = sweep(ping({ timeoutMs: 100 }), { nodes: 3, model, until: { timeMs: 1e9, events: 1000 } }, { from: 1, count: 400 });
[summary.runs, summary.counts.events];`;

test("a device with little memory gets the light editor, and one helper for a long sweep", async ({
  course,
  page,
}) => {
  // The frame reports each worker that it starts or ends.
  const changes: number[] = [];
  await page.exposeFunction("countWorkers", (change: number) => void changes.push(change));
  await page.addInitScript(() => {
    const count = (change: number) =>
      (Reflect.get(globalThis, "countWorkers") as (by: number) => void)(change);
    globalThis.Worker = class extends Worker {
      #isAlive = true;
      constructor(url: string | URL) {
        super(url);
        count(1);
      }
      override terminate() {
        if (this.#isAlive) count(-1);
        this.#isAlive = false;
        super.terminate();
      }
    };
  });
  await course.open();
  const cell = course.cell("tight-timeout"); // an exercise has a budget that is large enough
  await cell.button("Edit").click();
  await cell.locator.locator(".lc-light-input").fill(longSweep);
  await cell.button("Check").click();
  await expect(course.page.locator(".lc-answer-outputs")).toHaveText("[400, 400000]");

  // The first attempt, the helper, the last attempt, and the worker for the next run.
  await expect.poll(() => changes.filter((change) => change > 0).length).toBeGreaterThanOrEqual(4);
  let alive = 0;
  expect(Math.max(...changes.map((change) => (alive += change)))).toBe(1);
});

test("a tab that the system discards in the background keeps the last words that were typed", async ({
  course,
  context,
  page,
}) => {
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Edit").click();
  await expect(cell.locator.getByRole("textbox")).toBeFocused();
  await page.evaluate(() => void Object.assign(globalThis, { setTimeout: () => 0 })); // the pause after typing never ends
  await cell.locator.getByRole("textbox").fill('"my last words";');

  // A phone hides the tab, and later ends its process without any event.
  await page.evaluate(() => {
    Object.defineProperty(document, "visibilityState", { value: "hidden" });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await expect.poll(async () => (await savedEdits(page)).length).toBe(1);
  const crashed = page.waitForEvent("crash");
  void (await context.newCDPSession(page)).send("Page.crash").catch(() => {});
  await crashed;

  const next = await context.newPage();
  await next.goto(page.url());
  await expect(next.locator("#cell-timeouts .lc-code")).toContainText("my last words");
});
