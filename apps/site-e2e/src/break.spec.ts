import { expect, test } from "./course.ts";

// In this run, B has crashed, and A is right to suspect it.
test("a reader loses a message in a recorded run after dropping the assumption that forbids it", async ({
  course,
}) => {
  await course.open();
  const picture = course.cell("slow-or-dead").locator.locator("figure").first();
  await picture.locator(".lc-view-horizontal [data-event='9']").click();
  const lose = picture.getByRole("button", { name: /^Lose / }).first();
  await lose.click();
  await expect(picture.locator(".lc-refused")).toContainText("they lose no message");

  await picture.getByRole("button", { name: "Try without “messages arrive”" }).click();
  const fork = picture.getByRole("region", { name: "Your changed run" });
  await expect(fork).toContainText("is lost");
  await expect(fork.getByRole("status").first()).toContainText(/Up to .* both runs are the same/);
  await expect(picture.locator(".lc-event.lc-is-gone").first()).toBeAttached();
  await expect(fork.locator(".lc-faults")).toContainText("is lost");

  // The cell's own sandbox answered this question, and it can still run the cell. The new run has the same edit.
  await course.cell("slow-or-dead").run();
  await expect(fork).toContainText("is lost");
});

test("a reader turns a fault into code, and undoes it", async ({ course }) => {
  await course.open();
  const cell = course.cell("slow-or-dead").locator;
  const picture = cell.locator("figure").first();
  const button = (name: string | RegExp) => picture.getByRole("button", { name }).first();
  const fork = picture.getByRole("region", { name: "Your changed run" });
  await picture.locator(".lc-view-horizontal [data-event='9']").click();
  await button(/^Lose /).click();
  await button("Try without “messages arrive”").click();
  await button("Turn into code").click();
  await expect(fork).toHaveCount(0);
  await expect(cell.locator(".lc-code").first()).toContainText("drop(");
  await expect(picture.locator(".lc-faults")).toContainText("is lost");
  await expect(picture.locator(".lc-fork-notes")).toBeFocused();

  await button("Undo the code change").click();
  await expect(fork).toContainText("is lost");
  await expect(cell.locator(".lc-code").first()).not.toContainText("drop(");
});
