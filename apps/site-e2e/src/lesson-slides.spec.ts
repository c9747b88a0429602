import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect } from "./course.ts";
import { lessons, test } from "./real-course.ts";
import { eachSlide, measure, projector } from "./slides.ts";

test.use({ viewport: projector });

for (const { slug } of lessons)
  test(`${slug}: every slide fits a projector, in readable type, and has more than a heading`, async ({
    course,
    page,
  }) => {
    await course.open(`lessons/${slug}/#slide=title`);
    for await (const { id, overflowPx, typePx, text, isBare } of eachSlide(page)) {
      expect.soft(overflowPx, id).toBeLessThanOrEqual(1);
      expect.soft(typePx, `${id}: ${text}`).toBeGreaterThanOrEqual(17);
      expect.soft(text, `${id} is empty`).not.toBe("");
      expect.soft(isBare, `${id} is only a heading`).toBe(false);
    }
  });

if (lessons.some(({ slug }) => slug === "cap"))
  test("a handout has the value of a choice", async ({ course, page }) => {
    await course.open("lessons/cap/#slide=title");
    await page.locator(".lc-slide-bar").waitFor();
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await page.emulateMedia({ media: "print" });
    const choice = page.locator(".lc-sheets .lc-input", { hasText: "If A is silent" });
    await expect(choice).toHaveText(/B will\s+guess$/, { useInnerText: true });
  });

const repairsIn = (folder: string) => [
  ...readFileSync(join(folder, "lesson.mdx"), "utf8").matchAll(/<Exercise id="([^"]+)".* scene="([^"]+)"/g),
];

/** Runs in the page. It tells whether the part with this anchor is hidden although some slide would show it. */
function follow({ anchor, address }: { anchor: string; address: string }) {
  history.replaceState(history.state, "", `#slide=${address}`);
  dispatchEvent(new HashChangeEvent("hashchange"));
  const target = document.getElementById(anchor)!;
  // A question comes before the cells of its answer.
  const part =
    target.closest(".lc-question:not([data-slide=skip] *)") ??
    target.closest(
      ":is(.lc-exercise, .lc-quiz, .lc-drill, .lc-cell:has(.lc-output figure)):not([data-slide=skip] *)",
    );
  return { hash: location.hash, isHidden: part?.checkVisibility() === false };
}

const slideNumber = async (page: Page) =>
  parseInt(await page.locator(".lc-slide-bar [role=status]").innerText());

/** Runs in the page. */
function clippedLabels(player: Element): string[] {
  const labels = [...player.querySelectorAll<SVGTextElement>(".lc-floor text")];
  const clipped = labels.filter((label) => {
    const { left, right } = label.getBoundingClientRect();
    const frame = label.ownerSVGElement!.getBoundingClientRect();
    return left < frame.left - 1 || right > frame.right + 1;
  });
  return clipped.map(({ textContent }) => textContent);
}

/** Runs in the page. The room below the task, if the code has too little. */
function unusedRoom(exercise: Element): number {
  const code = exercise.querySelector(".lc-cell .lc-code")!;
  if (code.scrollHeight <= code.clientHeight + 1) return 0;
  const taskEnd = exercise.querySelector(".lc-task > :last-child")!.getBoundingClientRect().bottom;
  return exercise.getBoundingClientRect().bottom - taskEnd;
}

async function expectToFit(page: Page, when: string): Promise<void> {
  const { overflowPx, typePx, text } = await page.evaluate(measure);
  expect.soft(overflowPx, when).toBeLessThanOrEqual(1);
  expect.soft(typePx, `${when}: ${text}`).toBeGreaterThanOrEqual(17);
  for (const part of [".lc-cell .lc-code", ".lc-run"])
    await expect.soft(page.locator(`[data-on-slide] ${part}`), when).toBeInViewport({ ratio: 0.99 });
}

for (const { slug, folder } of lessons)
  for (const [, id, scene] of repairsIn(folder))
    test(`${slug}: the repair ${id} follows its scene, and fits with its code and each verdict`, async ({
      course,
      page,
    }) => {
      const fileOf = (name: string) => readFileSync(join(folder, "exercises", id!, name), "utf8");
      const exercise = page.locator(`#exercise-${id}`);
      await course.open(`lessons/${slug}/#slide=cell-${scene}`);
      const sceneNumber = await slideNumber(page);
      await page.evaluate(follow, { anchor: `exercise-${id}`, address: `exercise-${id}` });
      await expect(exercise).toHaveAttribute("data-on-slide");
      await expect.poll(() => slideNumber(page)).toBeGreaterThan(sceneNumber);
      const lastLines = fileOf("start.ts").trimEnd().split("\n").slice(-3).join("\n");
      await expect(exercise.locator(".lc-cell .lc-code")).toContainText(lastLines);
      await expectToFit(page, "before Check");

      await exercise.locator(".lc-run").click();
      await expect(exercise.locator(".lc-scene-verdict").first()).toBeInViewport();
      await expect(exercise.locator(".lc-scene-player[data-step] > .lc-sc-picture")).toBeInViewport({
        ratio: 0.99,
      });
      await expectToFit(page, "after a failure");
      expect.soft(await exercise.locator(".lc-scene-player").evaluate(clippedLabels)).toEqual([]);

      await page.keyboard.press("e");
      await exercise.locator(".lc-light-input").fill(fileOf("solution.ts"));
      await exercise.locator(".lc-run").click();
      await expect(exercise.locator(".lc-verdict-line.lc-passed")).toBeInViewport();
      await expectToFit(page, "after a pass");
      expect.soft(await exercise.evaluate(unusedRoom), "the code scrolls above free room").toBeLessThan(10);
    });

if (lessons.some(({ slug }) => slug === "profile-call"))
  test("E on a long exercise without a scene shows its code and its verdict together", async ({
    course,
    page,
  }) => {
    await course.open("lessons/profile-call/#slide=exercise-the-page");
    const exercise = page.locator("#exercise-the-page[data-on-slide]");
    await expect(exercise).toBeVisible();
    await page.keyboard.press("e");
    await exercise.locator(".lc-run").click();
    await expect(exercise.locator(".lc-scene-verdict").first()).toBeInViewport({ ratio: 0.99 });
    await expectToFit(page, "after a failure");
  });

if (lessons.some(({ slug }) => slug === "overload"))
  test("on a phone, a slide has the verdict below the code and its buttons", async ({ course, page }) => {
    await page.setViewportSize({ width: 360, height: 740 });
    await course.open("lessons/overload/#slide=exercise-look-up");
    const exercise = page.locator("#exercise-look-up[data-on-slide]");
    await exercise.locator(".lc-run").click();
    const verdict = exercise.locator(".lc-scene-verdict").first();
    await expect(verdict).toBeVisible();
    const gap = await exercise.evaluate((element) => {
      const boxOf = (part: string) => element.querySelector(part)!.getBoundingClientRect();
      return boxOf(".lc-scene-verdict").top - boxOf(".lc-run").bottom;
    });
    expect(gap).toBeGreaterThanOrEqual(0);
  });

const released = readFileSync(new URL("../../site/src/released-ids.txt", import.meta.url), "utf8")
  .split("\n")
  .map((line) => line.split(" "));

const listReleasedAnchors = (lesson: string) =>
  released
    .filter(([slug]) => slug === lesson)
    .flatMap(([, kind, ...ids]) => ids.map((id) => (kind === "heading" ? id : `${kind}-${id}`)));

for (const { slug } of lessons.filter((lesson) => listReleasedAnchors(lesson.slug).length > 0))
  test(`${slug}: each released anchor opens a slide, which has that part if any slide does`, async ({
    course,
    page,
  }) => {
    const anchors = listReleasedAnchors(slug);
    await course.open(`lessons/${slug}/#slide=title`);
    await page.locator(".lc-slide-bar").waitFor();
    // The other parts have moved to another lesson.
    const kept = await page.evaluate((ids) => ids.filter((id) => document.getElementById(id)), anchors);
    for (const anchor of kept)
      for (const address of [anchor, `${anchor}.code`, `${anchor}.2`]) {
        const opened = await page.evaluate(follow, { anchor, address });
        expect.soft(opened.hash, address).not.toBe("#slide=title");
        expect.soft(opened.isHidden, address).toBe(false);
      }
  });
