/** A figure far from the screen stays as it was served until the reader comes near. */
import { test } from "./fixtures.ts";

const live = ".lc-scene-player[data-step]";
const next = "#cell-playing [data-do=next]";

test.beforeEach(async ({ tab }) => {
  await tab.open("lessons/scenes/");
  await tab.click("h1");
  await tab.count(`#cell-relay ${live}`).toBe(1);
  await tab.count(`#cell-playing ${live}`).toBe(0);
});

test("a far scene takes the first click after a jump", async ({ tab }) => {
  await tab.click(next);
  await tab.count("#cell-playing [data-step='1']").toBe(1);
});

test("a far scene keeps the focus when it goes live", async ({ tab }) => {
  await tab.driver.evaluate((button) => document.querySelector<HTMLElement>(button)!.focus(), next);
  await tab.count(`#cell-playing ${live}`).toBe(1);
  await tab.driver.press("Enter");
  await tab.count("#cell-playing [data-step='1']").toBe(1);
});
