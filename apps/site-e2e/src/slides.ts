import type { Page } from "@playwright/test";

export const projector = { width: 1280, height: 720 };

/** Presses a clicker's key until the last slide, and yields once for each address. */
export async function* eachSlide(page: Page) {
  await page.locator(".lc-slide-bar").waitFor();
  await page.waitForFunction(() => document.querySelector(".lc-scene-still") === null);
  do yield await page.evaluate(measure);
  while (await page.evaluate(advance));
  const number = await page.locator(".lc-slide-bar [role=status]").innerText();
  if (!/^(\d+) \/ \1\b/.test(number)) throw new Error(`The clicker is stuck at slide ${number}.`);
}

/** Runs in the page. Steps of a scene and scrolling keep the address. */
async function advance(): Promise<boolean> {
  const { hash } = location;
  for (let presses = 0; presses < 40 && location.hash === hash; presses++) {
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown" }));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return location.hash !== hash;
}

/**
 * Runs in the page. `typePx` is the smallest type on the screen, apart from exponents and indexes. A slide is bare if it
 * has only a heading, and opens no part.
 */
export async function measure() {
  await new Promise(requestAnimationFrame);
  const lesson = document.querySelector<HTMLElement>("[data-screen]")!;
  const body = lesson.querySelector(".prose")!;
  const scale = lesson.getBoundingClientRect().width / lesson.offsetWidth;
  let smallest = { typePx: Infinity, text: "" };
  for (const element of lesson.querySelectorAll("[data-on-slide], [data-on-slide] *")) {
    if (![...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== "")) continue;
    if (!element.checkVisibility({ visibilityProperty: true })) continue;
    if (element.closest(".lc-unseen, .lc-spoken, .katex-mathml, .mtight, .vlist-s, sub, sup")) continue;
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
    const typePx =
      parseFloat(getComputedStyle(element).fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : scale);
    if (typePx < smallest.typePx) smallest = { typePx, text: element.outerHTML.slice(0, 80) };
  }
  const panes = body.querySelectorAll(
    "[data-on-slide].lc-exercise :is(.lc-task, .lc-result, .lc-scene-verdict)",
  );
  const overflowPx = Math.max(
    ...[body, ...panes].flatMap((box) => [
      box.scrollHeight - box.clientHeight,
      box.scrollWidth - box.clientWidth,
    ]),
  );
  const shown = [...body.querySelectorAll("[data-on-slide]")];
  const [first] = shown;
  const isHeading = shown.length === 1 && /^H\d$/.test(first!.tagName);
  const opensPart = isHeading && first!.matches("h2:has(+ h3), h3:has(+ h4)");
  const isBare = isHeading && !opensPart;
  return { id: location.hash.replace("#slide=", ""), overflowPx, isBare, ...smallest };
}
