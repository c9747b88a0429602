/** Screenshots for the guides of instructors. */
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { previewCourse } from "@lightcone/site-builder";
import { type Course, expect } from "../src/course.ts";
import { button, downloaded } from "../src/notebook/notebook.ts";
import { savedEdits } from "../src/saved-work.ts";
import { projector } from "../src/slides.ts";
import { applyEdit } from "./editing.ts";
import { closeUp, wholeWindow } from "./screenshot.ts";
import { inTemporaryFolder, lightcone } from "./workspace.ts";

/** Serves a new course whose first repair is an assignment. */
const inNewCourse = (course: Course, use: (url: string, folder: string) => Promise<Buffer>) =>
  inTemporaryFolder(async (parent) => {
    await lightcone(parent, "new", "my-course");
    const folder = join(parent, "my-course");
    const file = join(folder, "course.json");
    const settings = JSON.parse(await readFile(file, "utf8"));
    const assignments = [{ id: "week-1", title: "Week 1", exercises: { "first-lesson/ask-again": 10 } }];
    await writeFile(file, JSON.stringify({ ...settings, assignments }));
    const served = await previewCourse({ folder });
    try {
      return await use(served.url, folder);
    } finally {
      // An open page would report the missing server as an error.
      await course.page.goto("about:blank");
      await served.close();
    }
  });

export const firstLesson = (course: Course): Promise<Buffer> =>
  inNewCourse(course, async (url) => {
    await course.open(`${url}lessons/first-lesson/`);
    const { scene } = course.cell("lost-message");
    await scene.wake();
    await expect(scene.locator).toContainText("GET /lunch");
    return closeUp(course.page.locator("h1"), scene.locator);
  });

export async function slides(course: Course): Promise<Buffer> {
  const { page } = course;
  await page.setViewportSize(projector);
  await course.open("lessons/fallacies/#slide=exercise-checkout");
  await expect(page.locator(".lc-slide-bar")).toBeVisible();
  const repair = page.locator("#exercise-checkout");
  await button(repair, "Check").click();
  await expect(repair.locator(".lc-scene-player[data-step] > .lc-sc-picture")).toBeInViewport();
  return wholeWindow(page);
}

export async function assignment(course: Course): Promise<Buffer> {
  await doHomework(course);
  return closeUp(course.page.locator("h1"), course.page.locator(".lc-receipt"));
}

export const feedback = (course: Course): Promise<Buffer> =>
  inNewCourse(course, async (url, folder) => {
    const { page } = course;
    await course.open(`${url}lessons/first-lesson/`);
    const repair = course.cell("ask-again");
    await applyEdit(repair, {
      before: '/lunch");',
      after: '/lunch", { signal: AbortSignal.timeout(500) });',
    });
    await expect(repair.locator).toContainText("Saved");
    await course.open(`${url}assignments/week-1/`);
    await signAssignment(course, "0 of 10 points");
    const receipt = await downloaded(page, () => button(page, "Download").click());
    const submissions = join(folder, "submissions");
    await mkdir(submissions);
    await writeFile(join(submissions, receipt.name), receipt.buffer);
    const pages = join(folder, "feedback");
    // The exit status is 1 because an answer fails.
    const grading = lightcone(folder, "grade", submissions, "--feedback", pages);
    await expect(grading).rejects.toMatchObject({ code: 1, stdout: expect.stringContaining("has 1 page.") });
    const file = (await readdir(pages)).find((name) => name.endsWith(".html"))!;
    await page.goto("about:blank");
    await page.setContent(await readFile(join(pages, file), "utf8"));
    await expect(page.locator("body")).toContainText("Student A: 0 of 10");
    await expect(page.locator(".lc-failure")).toContainText("GET /lunch");
    return closeUp(page.locator("h1"), page.locator(".lc-findings").first());
  });

/** Gives one wrong answer and one right answer, leaves the third task alone, and opens the assignment. */
async function doHomework(course: Course): Promise<void> {
  const { page } = course;
  await course.open("lessons/method/");
  await applyEdit(course.cell("sell-once"), {
    before: '[customer, "Ticket"]',
    after: '[customer, owner === null ? "Ticket" : "No"]',
  });
  await expect.poll(() => savedEdits(page)).toHaveLength(1);
  await course.open("lessons/system-models/");
  await course.cell("tight-timeout").write("const settings = { periodMs: 200, timeoutMs: 80 };");
  await expect.poll(() => savedEdits(page)).toHaveLength(2);
  await course.open("assignments/week-1/");
  await signAssignment(course, "10 of 30 points");
}

async function signAssignment({ page }: Course, total: string): Promise<void> {
  await expect(page.locator(".lc-assignment-total")).toHaveText(total);
  const name = page.getByLabel("Your name");
  await name.fill("Student A");
  await name.blur();
}
