/** What a finger and an on-screen keyboard do to a page in Chromium. */
import type { Locator, Page } from "@playwright/test";

export const devices = {
  phone: { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true },
  tablet: { viewport: { width: 820, height: 1180 }, hasTouch: true, isMobile: true },
} as const;

export type Point = { readonly x: number; readonly y: number };

/** Moves one finger along each path, all at the same time. */
export async function swipe(page: Page, ...paths: readonly (readonly [from: Point, to: Point])[]) {
  const screen = await page.context().newCDPSession(page);
  const steps = 6;
  for (let step = 0; step <= steps; step += 1) {
    const touchPoints = paths.map(([from, to], id) => ({
      id,
      x: from.x + ((to.x - from.x) * step) / steps,
      y: from.y + ((to.y - from.y) * step) / steps,
    }));
    await screen.send("Input.dispatchTouchEvent", {
      type: step === 0 ? "touchStart" : "touchMove",
      touchPoints,
    });
  }
  await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await screen.detach();
}

/** Scrolls to an element, and returns a function from shares of its width and height to a point. */
export async function pointsOn(element: Locator): Promise<(across: number, down: number) => Point> {
  await element.evaluate((each) => each.scrollIntoView({ block: "center", behavior: "instant" }));
  await element.tap({ trial: true }); // waits until the element has stopped moving
  const { x, y, width, height } = (await element.boundingBox())!;
  return (across, down) => ({ x: x + across * width, y: y + down * height });
}

/**
 * Covers the bottom of the page with a keyboard of this height; 0 closes it. A browser without a screen has no such
 * keyboard, so this function tells the page what Safari and Chrome tell it: only the visual viewport shrinks.
 */
export const showKeyboard = (page: Page, height: number): Promise<void> =>
  page.evaluate((covered) => {
    Object.defineProperty(visualViewport, "height", { value: innerHeight - covered, configurable: true });
    visualViewport!.dispatchEvent(new Event("resize"));
  }, height);

/** Whether all of an element is on the screen and above the keyboard, and nothing lies over its center. */
export const isInReach = (element: Locator): Promise<boolean> =>
  element.evaluate((each) => {
    const { top, bottom, left, right } = each.getBoundingClientRect();
    const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    return top >= 0 && bottom <= visualViewport!.height + 0.5 && each.contains(hit);
  });

/** The controls of a lesson that are too small for a finger, and the fields into which Safari would zoom. */
export const awkwardControls = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
    const named = (each: Element) => each.outerHTML.slice(0, 120);
    const small = shown("main :is(.lc-button, .lc-icon-button, select, [type=number])").filter((each) => {
      const { width, height } = each.getBoundingClientRect();
      // Inputs may cover only a quarter of the screen, so their Reset has the smallest size that WCAG allows.
      return Math.min(width, height) < (each.matches(".lc-input-reset") ? 24 : 40);
    });
    const zooming = shown(
      "textarea, [contenteditable], select, input:not([type=range], [type=checkbox], [type=radio])",
    ).filter((each) => parseFloat(getComputedStyle(each).fontSize) < 16);
    return [
      ...small.map((each) => `small: ${named(each)}`),
      ...zooming.map((each) => `zooms: ${named(each)}`),
    ];
  });
