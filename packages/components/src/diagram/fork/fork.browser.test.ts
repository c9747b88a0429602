/** A reader changes a run in a real browser: by mouse, by keyboard only, on a phone, and with assistive technology. */
import type { BrowserContextOptions, Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { showNew, setStage, type Stage, theme } from "../../../test/stage.ts";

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
  await page.locator("figure svg").first().waitFor();
}

const original = (number: number) => page.locator(`.lc-stage [data-event="${number}"]`).first();
const button = (name: string | RegExp) => page.getByRole("button", { name });
const fork = () => page.getByRole("region", { name: "Your changed run" });
const giveUp = () => button("Try without “messages arrive”");

test("a reader loses a message against the model, and the changed run appears next to the original", async () => {
  await open();
  await original(3).click();
  await button("Lose Hello from A").click();
  await giveUp().waitFor();
  await expect
    .poll(() => page.locator(".lc-refused").textContent())
    .toContain("The model's links lose no message.");
  await expect.poll(() => fork().count()).toBe(0);
  await giveUp().click();
  await fork().waitFor();
  await expect.poll(() => fork().textContent()).toContain("Hello from A to B is lost.");
  await expect
    .poll(() => fork().getByRole("status").first().textContent())
    .toBe(
      "Up to 0 ms both runs are the same. Then 2 events of the original are gone. To C the two runs look the same. It now breaks “everybody is greeted”. ",
    );
  await expect.poll(() => page.locator(".lc-event.lc-is-gone").count()).toBe(2);
  await expect.poll(() => fork().locator("[data-event]").count()).toBe(5);

  // The fork is an ordinary run: it has faults, a time cursor, states and a table, and the reader can change it
  // further.
  await fork().getByRole("button", { name: "Go to 30 ms: C crashes" }).click();
  await fork().getByRole("button", { name: "Restart C" }).click();
  await button("Undo the last change").waitFor();
  await expect.poll(() => fork().locator(".lc-is-added").count()).toBe(1);
  await button("Undo the last change").click();
  await expect.poll(() => fork().locator(".lc-is-added").count()).toBe(0);
  await page.getByText("Show your run as table").click();
  await expect.poll(() => fork().locator(".lc-as-table tbody tr").count()).toBe(5);
  await button("Discard your run").click();
  expect([await fork().count(), await page.locator(".lc-is-gone").count()]).toEqual([0, 0]);
});

test("everything works by keyboard, and the focus stays in place", { tags: "deep" }, async () => {
  await open();
  await original(3).focus();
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
  await giveUp().waitFor();
  await expect
    .poll(() => page.evaluate(() => document.activeElement?.getAttribute("aria-label")))
    .toBe("Delay Hello from A: 45 ms");
  await focusOn("Try without “messages arrive”");
  await page.keyboard.press("Enter");
  await fork().waitFor();
  await expect.poll(() => fork().textContent()).toContain("Hello from A to B takes 45 ms.");
});

test("a picture without a run offers no changes", { tags: "deep" }, async () => {
  await open("short");
  await original(3).click();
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
    await press(original(3));
    await press(button("Crash B"));
    await giveUp().waitFor();
    const found = () => barriers(page);
    await expect.poll(found).toEqual([]);
    await press(giveUp());
    await fork().waitFor();

    await press(button("Find the point of no return"));
    await expect
      .poll(() => fork().locator(".lc-no-return p").textContent())
      .toMatch(/^The point of no return is event 4: .* 4 of 40 other seeds .* after it, 38 of 40\.$/);
    expect(await fork().locator(".lc-landmark").textContent()).toBe("point of no return");
    await expect
      .poll(() => fork().getByRole("slider").getAttribute("aria-valuetext"))
      .toBe("20 ms, event 4 of 5");

    await press(button("Overlay both runs"));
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
    const animation = await fork().evaluate((section) => getComputedStyle(section).animationName);
    expect(animation).toBe("none");
  },
);
