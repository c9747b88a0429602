import { expect, test } from "../course.ts";
import { button } from "../notebook/notebook.ts";
import { devices } from "./device.ts";

test.use(devices.phone);

test("saving moves no button of an exercise, however narrow its bar is @quick", async ({ course, page }) => {
  await page.clock.install();
  await course.open();
  const exercise = page.locator(".lc-exercise").first();
  const editor = exercise.locator(".lc-light-input");
  const mark = exercise.getByText("Saved", { exact: true });
  const width = () => mark.evaluate((word) => word.clientWidth);
  await button(exercise, "Edit").tap();
  await editor.fill("// one");
  await expect(mark).toBeVisible();
  const whenSaved = await width();

  await page.clock.pauseAt(Date.now() + 3_600_000);
  await editor.fill("// two");
  await expect(mark).toBeHidden();
  expect(await width()).toBe(whenSaved);
});
