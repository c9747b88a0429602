/** The inputs of the test course. `../lessons.spec.ts` checks those of the real one. */
import { expect, test } from "../course.ts";
import { apartInputs, idleInputs, openLesson, screens } from "./on-screen.ts";

for (const [screen, size] of Object.entries(screens))
  test(`inputs are beside the output that they change, on a ${screen}`, async ({ course, page }) => {
    await page.setViewportSize(size);
    await openLesson(course, "lessons/system-models/");
    await expect(course.cell("gst").locator.locator(".lc-controls .lc-input")).toHaveCount(2);
    expect(await apartInputs(course)).toEqual([]);
    expect(await idleInputs(course)).toEqual([]);
  });
