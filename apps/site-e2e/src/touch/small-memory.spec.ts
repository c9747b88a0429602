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

const longSweep = `import { ping } from "lightcone/protocols/ping";
import { sweep, synchronous, systemModel } from "lightcone/simulation";
const model = systemModel({ timing: synchronous({ deltaMs: 50 }) });
const summary = sweep(ping({ timeoutMs: 100 }), { nodes: 3, model, until: { timeMs: 1e9, events: 1000 } }, { from: 1, count: 400 });
[summary.runs, summary.counts.events];`;

test("a device with little memory gets the light editor, and one helper for a long sweep", async ({
  course,
  page,
}) => {
  // With each task of the sweep, the frame reports how many workers exist. Before it, the page may rehearse a scene.
  const tasks: string[] = [];
  await page.exposeFunction("reportTask", (task: string) => void tasks.push(task));
  await page.addInitScript(() => {
    const alive = new Set<Worker>();
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL) {
        super(url);
        alive.add(this);
      }
      override postMessage(message: { type: string }, transfer?: object) {
        if (["attempt", "help"].includes(message.type))
          Reflect.get(globalThis, "reportTask")(`${message.type}: ${alive.size}`);
        super.postMessage(message, transfer);
      }
      override terminate() {
        alive.delete(this);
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

  await expect.poll(() => tasks).toEqual(["attempt: 1", "help: 1", "attempt: 1"]);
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
