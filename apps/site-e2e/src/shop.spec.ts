/** The lab `shop` has what the test course's lab lacks: scenes and async code. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect } from "./course.ts";
import { button } from "./notebook/notebook.ts";
import { test } from "./real-course.ts";
import { Scene } from "./scene.ts";

const read = (file: string) =>
  readFileSync(join(import.meta.dirname, "../../../content/labs/shop", file), "utf8");

test.use({ isLight: true });

test("a student watches a ticket, charges twice, and then sees the repaired run", async ({
  course,
  page,
}) => {
  async function check(code: string, verdict: string) {
    await page.locator(".lc-light-input").fill(code);
    await button(page, /^Check/).click();
    await expect(page.locator(".lc-lab-status > p:not(.lc-remark)")).toHaveText(verdict);
  }
  const story = new Scene(page.getByRole("group", { name: "What went wrong" }));
  const result = page.locator(".lc-pane-result");
  const repaired = read("stages/01-reliable/reference.ts");

  await course.open("labs/shop/");
  await story.begin();
  await expect(story.caption).toContainText("Ann wants a lamp.");
  expect(await barriersInBothPalettes(page)).toEqual([]);

  const hasty = repaired.replace('"Idempotency-Key": order,', "").replace("await sleep(50", "sleep(50");
  await check(hasty, "Stage 1 fails.");
  await expect(result.locator(".lc-scene-verdict").first()).toContainText(
    /Ann pays \$[\d.]+ twice for one order/,
  );
  await expect(result).toContainText("Nothing waits for");
  await expect(result).not.toContainText(/Remove .?async|Cannot find name/);

  await check(
    repaired.replace(/^async function call.*/m, "$& try { Buffer.from(url); } catch {}"),
    "Stage 1 passes.",
  );
  await expect(result.getByRole("status", { name: /was caught/ })).toContainText(
    "Buffer does not exist here.",
  );
  await expect(result.getByRole("region", { name: "The same scene with your code" })).toContainText(
    "Nothing fails in this run.",
  );
  await button(page, "Go to stage 2").click();
  await expect(page.getByLabel("Stage", { exact: true })).toHaveValue("latency");
  await story.begin();
  await expect(story.caption).toContainText("Bob has picked eight things.");

  await page.getByLabel("Stage", { exact: true }).selectOption("partition");
  await check(read("solution.ts"), "All stages pass. The lab is complete.");
});

test("each stage opens with its whole task in view, and its scene below it", async ({ course, page }) => {
  await page.setViewportSize({ width: 1280, height: 850 });
  await course.open("labs/shop/");
  const task = page.locator(".lc-pane-task > .lc-prose");
  const scene = page.locator(".lc-lab-scene [data-step]");
  await expect(scene).toBeVisible();
  for (let index = 0; index < 9; index++) {
    await page.getByLabel("Stage", { exact: true }).selectOption({ index });
    await expect(page.locator(".lc-pane-task > h2")).toContainText(`Stage ${index + 1}:`);
    await expect(task).toBeInViewport({ ratio: 1 });
    await expect(scene).toBeInViewport();
  }

  await page.setViewportSize({ width: 360, height: 740 });
  // On a phone, the header scrolls away and leaves the whole window to the lab.
  await page
    .locator(".lc-lab")
    .evaluate((lab) => scrollBy({ top: lab.getBoundingClientRect().top, behavior: "instant" }));
  await expect(task).toBeInViewport({ ratio: 1 });
  await scene.evaluate((player) => player.scrollIntoView({ block: "end", behavior: "instant" }));
  await expect(scene.locator("[data-do=next]")).toBeInViewport();
});
