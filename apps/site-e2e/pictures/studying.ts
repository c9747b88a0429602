/** Screenshots of a student's work, apart from games. */
import { type Course, expect } from "../src/course.ts";
import { button } from "../src/notebook/notebook.ts";
import { savedAnswers } from "../src/saved-work.ts";
import { Scene } from "../src/scene.ts";
import { applyEdit, type Edit } from "./editing.ts";
import { openGame } from "./games.ts";
import { closeUp, wholeWindow } from "./screenshot.ts";

export async function lesson(course: Course): Promise<Buffer> {
  const { page } = course;
  // A narrower window has no sidebar.
  await page.setViewportSize({ width: 1280, height: 814 });
  await openGame(course);
  await page.evaluate(() => scrollTo(0, 0));
  await expect(page.locator(".course-contents").first()).toBeInViewport();
  await expect(button(page, "Present")).toBeEnabled();
  return wholeWindow(page);
}

export async function cell(course: Course): Promise<Buffer> {
  await course.open("lessons/method/");
  const tickets = course.cell("two-tickets");
  await tickets.scene.wake();
  await applyEdit(tickets, { before: "morning(157)", after: "morning(158)" });
  await tickets.run();
  await expect(tickets.button("Reset")).toBeVisible();
  return closeUp(tickets.locator);
}

/** Sending the copy first does not help, because it can still be lost. So the picture does not give the solution away. */
const hastyRepair: Edit = {
  before: '"tell the phone", "copy to B"',
  after: '"copy to B", "tell the phone"',
};

export async function exercise(course: Course): Promise<Buffer> {
  await course.open("lessons/introduction/");
  const card = course.page.locator("#exercise-keep-the-photo");
  await applyEdit(course.cell("keep-the-photo"), hastyRepair);
  await button(card, "Check").click();
  await expect(card.locator(".lc-verdict-line")).toContainText("Not yet");
  await expect(card.locator(".lc-feedback")).toContainText("Sending a copy is not enough.");
  await new Scene(card.locator(".lc-scene").first()).wake();
  return closeUp(card);
}

export async function drill(course: Course): Promise<Buffer> {
  await course.open("lessons/time-and-order/#drill-logical-clocks.1");
  const card = course.page.locator("#drill-logical-clocks");
  await expect(button(card, "Check")).toBeEnabled();
  for (const [name, clock] of Object.entries({ a2: "3", a3: "4", b3: "3", c2: "2" }))
    await card.getByRole("textbox", { name }).fill(clock);
  await button(card, "Check").click();
  await card.getByText("Explain my mistake").click();
  await expect(card).toContainText("Your clock leaves out the message.");
  return closeUp(card);
}

export async function review(course: Course): Promise<Buffer> {
  const { page } = course;
  await page.setViewportSize({ width: 1000, height: 700 });
  await openGame(course);
  const question = page.locator("#question-after-the-fix");
  await question.getByRole("radio", { name: "That the upload never reached a server." }).check();
  await question.locator(".lc-check").click();
  await expect.poll(() => savedAnswers(page)).toHaveLength(1);
  await course.open("review/");
  await expect(page.locator(".lc-review-side")).toContainText("0 of 1 right");
  await expect(button(page, "Check")).toBeVisible();
  return wholeWindow(page);
}

export async function lab(course: Course): Promise<Buffer> {
  const { page } = course;
  await page.setViewportSize({ width: 1280, height: 1080 });
  await course.open("labs/shop/");
  await expect(page.locator(".lc-lab-scene [data-step]")).toBeVisible();
  await expect(page.locator(".lc-editor[data-ready=true]")).toBeVisible();
  await expect(button(page, /^Check/)).toBeEnabled();
  return wholeWindow(page);
}
