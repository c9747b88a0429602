import { expect, test } from "../course.ts";
import { awkwardControls, devices, pointsOn, swipe } from "./device.ts";

for (const [name, device] of Object.entries(devices))
  test.describe(`on a ${name}`, () => {
    test.use({ ...device, reducedMotion: "no-preference" });

    test(`a finger moves a slider and steps through seeds, and the picture follows${name === "phone" ? " @quick" : ""}`, async ({
      course,
      page,
    }) => {
      await course.open();
      const cell = course.cell("gst").locator;
      const slider = cell.getByRole("slider", { name: "GST" });
      await expect(slider).toBeEnabled();
      const at = await pointsOn(slider);
      await swipe(page, [at(0.88, 0.5), at(0, 0.5)]);
      await expect(cell.locator(".lc-scene-caption")).toContainText("GST at 0 ms, seed 8");
      await cell.locator(".lc-step").last().tap();
      await expect(cell.locator(".lc-scene-caption")).toContainText("GST at 0 ms, seed 9");
    });

    test("two fingers zoom a picture and not the page, and a tap on an event lets the reader break the run", async ({
      course,
      page,
    }) => {
      await course.open();
      const cell = course.cell("slow-or-dead");
      await cell.button("Run").tap();
      await expect(cell.status).toHaveText("up to date");
      await cell.button("Inspect").first().tap();
      await cell.button("More tools").tap();
      const picture = cell.scene.locator;
      await expect(picture.getByRole("button", { name: "Zoom in" })).toBeEnabled();

      await picture.locator("[data-event='9']:visible").tap();
      const lose = picture.getByRole("button", { name: /^Lose / }).first();
      await expect(lose).toBeVisible();
      expect(await awkwardControls(page)).toEqual([]);
      await lose.tap();
      await expect(cell.scene.changes).toContainText("is lost");
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(device.viewport.width);

      const view = picture.locator("[class^=lc-view-]:visible");
      const area = () => view.evaluate((each) => each.scrollWidth * each.scrollHeight);
      const before = await area();
      const at = await pointsOn(view);
      await swipe(page, [at(0.45, 0.48), at(0.25, 0.4)], [at(0.55, 0.52), at(0.75, 0.6)]);
      await expect.poll(area).toBeGreaterThan(before * 1.5);
      expect(await page.evaluate(() => visualViewport!.scale)).toBe(1);
    });

    test("the controls of questions and choices fit a finger, and no field makes Safari zoom", async ({
      course,
      page,
    }) => {
      await course.open("lessons/first-run/");
      await expect(course.cell("rounds").button("Run")).toBeEnabled();
      expect(await awkwardControls(page)).toEqual([]);
      await page.getByRole("button", { name: "Search" }).tap();
      await expect(page.getByRole("dialog").locator("input")).toBeVisible();
      expect(await awkwardControls(page)).toEqual([]);
    });
  });
