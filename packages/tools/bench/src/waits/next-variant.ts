/** The wait from a press on "Try another like it" to the painted variant of a drill. */
import { median } from "../report.ts";
import type { Visit } from "./reader.ts";

const thinkingMs = 3_000;
const pauseMs = 600; // a quicker second press would be a double click
const presses = 6;

export const nextVariant =
  (path: string): Visit =>
  async ({ page, site, press }) => {
    await page.goto(site + path);
    const drill = page.locator(".lc-drill").first();
    await drill.locator("input").first().click();
    const button = drill.getByRole("button", { name: "Try another like it" });
    const times: number[] = [];
    while (times.length < presses) {
      // Scrolling to the button is part of the pause. Otherwise a page that scrolls slowly would get more time to load.
      await Promise.all([
        page.waitForTimeout(pauseMs + (times.length === 0 ? thinkingMs : 0)),
        button.click({ trial: true }),
      ]);
      const { x, y, width, height } = (await button.boundingBox())!;
      const timer = await drill.evaluateHandle((card) => {
        let startMs = 0;
        card.addEventListener("pointerdown", ({ timeStamp }) => (startMs = timeStamp), { once: true });
        const waitMs = new Promise((changed) =>
          new MutationObserver(changed).observe(card, { attributeFilter: ["data-seed"] }),
        )
          .then(() => new Promise((painted) => requestAnimationFrame(() => setTimeout(painted))))
          .then(() => performance.now() - startMs);
        return { waitMs };
      });
      await press(x + width / 2, y + height / 2);
      times.push(await timer.evaluate(({ waitMs }) => waitMs));
    }
    return { "first variant": times[0]!, "later variants": median(times.slice(1)) };
  };
