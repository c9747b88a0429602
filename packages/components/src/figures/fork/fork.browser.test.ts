/** A reader changes a run in a real browser: by mouse, by keyboard only, on a phone, and with assistive technology. */
import type { BrowserContextOptions, Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { inspect, showNew, setStage, type Stage, theme } from "../../../test/stage.ts";

let stage: Stage;
let desktop: Page;
let page: Page;
beforeAll(async () => {
  stage = await setStage(theme, "pictures.tsx");
  desktop = await (await stage.reader({ viewport: { width: 1_000, height: 800 } })).newPage();
  await desktop.goto("/");
});
afterAll(() => stage.close());

/** Shows a picture in the tab that the tests share, or on another device. */
async function open(what = "disturbed", device?: BrowserContextOptions) {
  page = device === undefined ? desktop : await (await stage.reader(device)).newPage();
  if (device === undefined) await showNew(page, what);
  else await page.goto(`/?what=${what}`);
  await inspect(page);
}

const event = (number: number) => page.locator(`.lc-stage [data-event="${number}"]`).first();
const button = (name: string | RegExp) => page.getByRole("button", { name });
const fork = () => page.getByRole("region", { name: "Changes" });

test("a reader loses a message against the model, and the player shows the changed run", async () => {
  await open();
  await event(3).click();
  await button("Lose Hello from A").click();
  expect(await fork().textContent()).toContain("Your moves: Hello from A to B is lost.");
  expect(await fork().getByRole("status").textContent()).toBe(
    "Up to 0 ms both runs are the same. Then 2 events of the original are gone. To C the two runs look the same. It now breaks “everybody is greeted”.",
  );
  expect(await page.locator(".lc-scene-aside").textContent()).toBe("Beyond the model: messages get lost");
  const events = () => page.locator(".lc-stage [data-event]").count();
  await expect.poll(events).toBe(5);

  await button("Go to 30 ms: C crashes").click();
  await button("Restart C").click();
  await expect.poll(() => page.locator(".lc-is-added").count()).toBe(1);
  await button("Undo").click();
  await expect.poll(() => page.locator(".lc-is-added").count()).toBe(0);
  await page.getByText("Show as table").click();
  await expect.poll(() => page.locator(".lc-as-table tbody tr").count()).toBe(5);
  await button("Compare with the original run").click();
  await expect.poll(() => page.locator(".lc-overlay .lc-event.lc-is-gone").count()).toBe(2);
  await button("Start again").click();
  expect([await fork().count(), await events()]).toEqual([0, 7]);
});

test("everything works by keyboard, and the focus stays in place", { tags: "deep" }, async () => {
  await open();
  await event(3).focus();
  await page.keyboard.press("Enter");
  const focusOn = async (name: string) => {
    const wanted = button(name);
    for (let steps = 0; steps < 40; steps++) {
      if (await wanted.evaluate((element) => element === document.activeElement)) return;
      await page.keyboard.press("Tab");
    }
    throw new Error(`Tab does not lead to “${name}”.`);
  };
  await focusOn("Delay Hello from A: 20 ms");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Control+A");
  await page.keyboard.type("45");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await fork().waitFor();
  await expect.poll(() => page.locator(".lc-tools :focus").count()).toBe(1);
  await expect.poll(() => fork().textContent()).toContain("Hello from A to B takes 45 ms.");
});

test("a picture without a run offers no changes", { tags: "deep" }, async () => {
  await open("short");
  await event(3).click();
  await page.getByRole("region", { name: "Selected moment" }).waitFor();
  await expect.poll(() => page.getByRole("group", { name: "Break it" }).count()).toBe(0);
});

const sights = [
  ["dark", 360],
  ["light", 1_000],
] as const;

// A phone has the least room, and the tests above use a wide window.
test.each(sights)(
  "every tool of a changed run works, axe finds no problems, and nothing is too wide: %s, %i pixels",
  { tags: "deep" },
  async (colorScheme, width) => {
    const isPhone = width < 600;
    await open("disturbed", {
      colorScheme,
      viewport: { width, height: 740 },
      hasTouch: isPhone,
      reducedMotion: "reduce",
    });
    const press = (target: ReturnType<typeof button>) => (isPhone ? target.tap() : target.click());
    await press(event(3));
    await press(button("Crash B"));
    const found = () => barriers(page);
    await fork().waitFor();
    await expect.poll(found).toEqual([]);

    await press(button("Find the point of no return"));
    await expect
      .poll(() => page.locator(".lc-no-return p").textContent())
      .toMatch(/^The point of no return is event 4: .* 4 of 40 other seeds .* after it, 38 of 40\.$/);
    expect(await page.locator(".lc-landmark").textContent()).toBe("point of no return");
    await expect
      .poll(() => page.getByRole("slider").getAttribute("aria-valuetext"))
      .toBe("20 ms, event 4 of 5");

    await press(button("Compare with the original run"));
    const overlay = page.getByRole("group", { name: "Two runs in one picture" });
    expect(await overlay.textContent()).toContain("C cannot distinguish the two runs: all its 2 steps");
    await overlay.getByLabel("As seen by").selectOption("B");
    expect(await overlay.getByRole("img").textContent()).toContain("shared view ends");

    // This picture has no cell, so the reader gets the code to copy.
    await press(button("Turn into code"));
    expect(await page.getByRole("group", { name: "Your faults as code" }).textContent()).toContain(
      'crash("B", { afterEvents: 4 }),',
    );
    await expect.poll(found).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)).toBe(false);
  },
);
