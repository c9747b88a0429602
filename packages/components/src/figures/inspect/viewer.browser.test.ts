/** Executions in a real browser: by keyboard, mouse and touch, and with assistive technology. */
import type { BrowserContextOptions, Page } from "@playwright/test";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { inspect, showNew, setStage, type Stage, theme } from "../../../test/stage.ts";

let stage: Stage;
let desktop: Page;
let page: Page;
beforeAll(async () => {
  stage = await setStage(theme, "pictures.tsx");
  desktop = await (await stage.reader()).newPage();
  await desktop.goto("/");
});
afterAll(() => stage.close());

type Sight = {
  readonly width?: number;
  readonly colorScheme?: "light" | "dark";
  readonly reducedMotion?: "reduce" | "no-preference";
};

/** Shows a picture in the tab that the tests share. */
async function open(
  what: string,
  { width = 1_000, colorScheme = "light", reducedMotion = "no-preference" }: Sight = {},
) {
  page = desktop;
  await page.setViewportSize({ width, height: 800 });
  await page.emulateMedia({ colorScheme, reducedMotion });
  await showNew(page, what);
  await ready(what);
}

/** Shows a picture on another device. */
async function openOn(device: BrowserContextOptions, what: string) {
  page = await (await stage.reader(device)).newPage();
  await page.goto(`/?what=${what}`);
  await ready(what);
}

const ready = (what: string) =>
  ["short", "long", "changing"].includes(what)
    ? inspect(page)
    : page.locator("figure svg, .lc-headline").first().waitFor();

const event = (number: number) => page.locator(`.lc-stage [data-event="${number}"]`);
const button = (name: string) => page.getByRole("button", { name, exact: true });
const slider = () => page.getByRole("slider", { name: "Time" });
const panel = () => page.getByRole("region", { name: "Selected moment" });
const now = () => slider().getAttribute("aria-valuetext");
const press = async (...keys: readonly string[]) => {
  for (const key of keys) await page.keyboard.press(key);
};
const focusedEvent = () =>
  page.waitForFunction(() => (document.activeElement as HTMLElement | null)?.dataset["event"] ?? null);

test.each([1_000, 360])(
  "no line shows through a label, not even the cursor's, at a width of %i",
  async (width) => {
    await open("short", { width, reducedMotion: "reduce" });
    await page.locator(width < 500 ? ".lc-view-vertical" : ".lc-view-horizontal").waitFor();
    const topmost = await page.locator(".lc-canvas").evaluate((canvas) => {
      // With these styles, the cursor's line covers the whole drawing, and hit testing follows the order of painting.
      canvas.querySelector<SVGElement>(".lc-now")!.style.cssText = "stroke-width: 5000; pointer-events: all";
      canvas.querySelector<SVGElement>(".lc-plates")!.style.pointerEvents = "all";
      return [...canvas.querySelectorAll(".lc-labels text")].map((label) => {
        label.scrollIntoView({ block: "center" });
        const box = label.getBoundingClientRect();
        const layers = document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2);
        return layers.find((layer) => layer.matches("line, path"))?.getAttribute("class");
      });
    });
    expect(new Set(topmost)).toEqual(new Set(["lc-plates"]));
  },
);

describe("a long picture", () => {
  test("can be explored by keyboard, far beyond the part that is drawn first", { tags: "deep" }, async () => {
    await open("long");
    await expect.poll(() => page.locator(".lc-stage [data-event]").count()).toBeLessThan(400);
    await event(0).focus();
    await press("End");
    await event(3_001).waitFor();
    await expect.poll(async () => (await focusedEvent()).jsonValue()).toBe("3001");
    await press("ArrowLeft", "ArrowDown");
    await expect.poll(async () => (await focusedEvent()).jsonValue()).toBe("2998");
    await press("Home");
    await expect.poll(async () => (await focusedEvent()).jsonValue()).toBe("1");
  });

  test(
    "zooms around an event by keyboard, and out to the whole run, shown as bars",
    { tags: "deep" },
    async () => {
      await open("long");
      const widths = () => page.locator(".lc-view-horizontal").evaluate((view) => view.scrollWidth);
      const before = await widths();
      await event(5).focus();
      await press("+");
      await expect.poll(widths).toBeGreaterThan(before * 1.4);
      await expect.poll(async () => (await focusedEvent()).jsonValue()).toBe("5");
      await press("0");
      await expect.poll(widths).toBeLessThanOrEqual(1_000);
      await expect.poll(() => page.locator(".lc-dense").textContent()).toContain("Bars show 3,002 events");
      await expect
        .poll(() => page.evaluate(() => document.activeElement?.className))
        .toContain("lc-view-horizontal");
      await page.locator(".lc-dense").getByRole("button").click();
      await expect.poll(widths).toBeGreaterThan(2_000);
    },
  );

  test(
    "zooms around the mouse, and a drag moves it without selecting anything",
    { tags: "deep" },
    async () => {
      await open("long");
      const box = (await event(20).boundingBox())!;
      const x = box.x + box.width / 2;
      const y = box.y + box.height / 2;
      await page.mouse.move(x, y);
      await page.keyboard.down("Control");
      await page.mouse.wheel(0, -300);
      await page.keyboard.up("Control");
      await expect
        .poll(async () => Math.abs((await event(20).boundingBox())!.x + box.width / 2 - x))
        .toBeLessThan(3);
      await page.mouse.down();
      await page.mouse.move(x - 150, y, { steps: 4 });
      await page.mouse.up();
      await expect
        .poll(async () => Math.round(x - ((await event(20).boundingBox())!.x + box.width / 2)))
        .toBeGreaterThan(140);
      expect(await now()).toBe("0 ms, event 1 of 3002");
    },
  );

  test("zooms with two fingers", { tags: "deep" }, async () => {
    await openOn({ hasTouch: true, viewport: { width: 360, height: 740 } }, "long");
    const view = page.locator(".lc-view-vertical");
    await view.scrollIntoViewIfNeeded();
    const { x, y, width } = (await view.boundingBox())!;
    const devtools = await page.context().newCDPSession(page);
    const fingers = (type: "touchStart" | "touchMove" | "touchEnd", apart: number) =>
      devtools.send("Input.dispatchTouchEvent", {
        type,
        touchPoints: [-1, 1]
          .slice(0, type === "touchEnd" ? 0 : 2)
          .map((side, id) => ({ id, x: x + width / 2, y: y + 200 + side * apart })),
      });
    const before = await view.evaluate(({ scrollHeight }) => scrollHeight);
    await fingers("touchStart", 20);
    for (const apart of [25, 32, 40]) await fingers("touchMove", apart);
    await fingers("touchEnd", 0);
    await expect.poll(() => view.evaluate(({ scrollHeight }) => scrollHeight)).toBeGreaterThan(before * 1.8);
  });

  test("has a table with pages", { tags: "deep" }, async () => {
    await open("long");
    await page.getByText("Show as table").click();
    await button("Last").click();
    await expect
      .poll(() => page.locator(".lc-pages").textContent())
      .toContain("Events 3,001 to 3,002 of 3,002");
    await button("Previous").click();
    await expect.poll(() => page.locator(".lc-as-table tbody tr").count()).toBe(100);
  });
});

describe("the time cursor", () => {
  test("moves by click, Enter, buttons and arrow keys, and announces the event", async () => {
    await open("short");
    await event(3).click();
    await expect.poll(() => panel().textContent()).toContain("B received Hello from A");
    await button("Later event").click();
    await expect.poll(now).toBe("20 ms, event 6 of 7");
    await slider().focus();
    await press("ArrowRight");
    await expect.poll(now).toBe("25 ms, event 5 of 7");
    const told = panel().locator("[aria-live=polite]");
    await expect.poll(() => told.textContent()).toContain("A received Answer from B");
    await event(6).focus();
    await press("Enter");
    await expect.poll(now).toBe("30 ms, event 7 of 7");
    await expect.poll(() => button("Later event").getAttribute("aria-disabled")).toBe("true");
    await button("Scene").click();
    await expect.poll(() => panel().count()).toBe(0);
  });

  test("is on a phone's screen together with the sentence of its event", { tags: "deep" }, async () => {
    await openOn({ hasTouch: true, isMobile: true, viewport: { width: 360, height: 740 } }, "long");
    await event(3).tap();
    await expect.poll(now).toBe("20 ms, event 4 of 3002");
    const top = (await page.locator(".lc-stage").boundingBox())!.y;
    const { y, height } = (await page.locator(".lc-moment-head").boundingBox())!;
    expect(y + height - top).toBeLessThan(740);
  });

  test("keeps the light cone of its event, and counts the events in it", { tags: "deep" }, async () => {
    await open("short");
    await event(3).click();
    await page.getByLabel("Light cone").check();
    expect(await page.locator(".lc-moment-deeds").textContent()).toContain(
      "2 events could have caused it, and it could have caused",
    );
  });

  test("moves to the sender of a lost message that the reader opens", { tags: "deep" }, async () => {
    await open("short");
    await page.locator('.lc-arrow[data-envelope="1"] .lc-end').click({ force: true });
    await expect.poll(() => panel().textContent()).toContain("Hello from A to C, sent at 0 ms, was lost.");
    await expect.poll(now).toBe("0 ms, event 1 of 7");
  });
});

test("the filter hides nodes and message types, and shows them again", { tags: "deep" }, async () => {
  await open("short");
  await page.getByText("Filter", { exact: true }).click();
  await page.getByLabel("C", { exact: true }).uncheck();
  await page.getByLabel("Answer", { exact: true }).uncheck();
  await page.getByText("Filter: 2 hidden").waitFor();
  const events = () => page.locator(".lc-stage [data-event]").count();
  await expect.poll(events).toBe(3);
  await button("Show all").click();
  await expect.poll(events).toBe(7);
  await press("Escape");
  await expect.poll(() => button("Show all").isVisible()).toBe(false);
});

test.each([
  ["light", 1_000],
  ["dark", 360],
] as const)(
  "axe finds no problems in any picture: %s, %i pixels wide",
  { tags: "deep" },
  async (colorScheme, width) => {
    for (const what of ["short", "long", "exploration", "history", "sweep"]) {
      await open(what, { colorScheme, width, reducedMotion: "reduce" });
      for (const table of await page.locator(".lc-as-table > summary, .lc-frame-toggle").all())
        await table.click();
      if (what === "short") {
        await event(3).click();
        await page.getByText("Filter", { exact: true }).click();
      } else if (what === "long") {
        await event(5).focus();
        await press("0"); // bars instead of hundreds of events, which would only repeat the check
        await page.locator(".lc-dense").waitFor();
        await button("Last").click(); // a page with two rows instead of a hundred
      }
      const rules = colorScheme === "dark" ? ["color-contrast"] : undefined; // the themes differ only in colors
      expect([what, await barriers(page, "html", rules)]).toEqual([what, []]);
      const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
      expect([what, isWide]).toEqual([what, false]);
    }
  },
);

test(
  "another run of the same nodes keeps the zoom, and the time if it is long enough",
  { tags: "deep" },
  async () => {
    await open("changing");
    await button("Zoom in").click();
    await slider().focus();
    await press("ArrowRight", "ArrowRight", "ArrowRight");
    await expect.poll(now).toBe("20 ms, event 4 of 302");
    const width = () => page.locator(".lc-canvas").evaluate((canvas) => canvas.clientWidth);
    const before = await width();
    await button("Run longer").click();
    await expect.poll(now).toBe("20 ms, event 4 of 402");
    await expect.poll(width).toBeGreaterThan(before);
    await slider().focus();
    await press("PageUp", "PageUp");
    await button("Run shorter").click();
    await expect.poll(now).toMatch(/event 12 of 12$/);
    await expect.poll(() => page.locator(".lc-stage [data-event]").count()).toBeGreaterThan(3);
  },
);

// This test must be the last: it leaves a clock on the page that runs six times as fast.
test(
  "an execution plays to its end; with reduced motion, it jumps from step to step",
  { tags: "deep" },
  async () => {
    await open("short", { reducedMotion: "reduce" });
    await event(6).click();
    await button("Replay").click();
    await expect.poll(now).toBe("10 ms, event 4 of 7");
    await button("Pause").click();
    await open("short");
    await page.evaluate(() => {
      const frame = requestAnimationFrame.bind(window);
      const now = performance.now.bind(performance);
      performance.now = () => now() * 6;
      globalThis.requestAnimationFrame = (next) => frame((time) => next(time * 6));
    });
    await event(6).click();
    await button("Replay").click();
    await button("Pause").waitFor();
    await expect.poll(now).toBe("30 ms, event 7 of 7");
    await button("Replay").waitFor();
  },
);
