import { expect, test } from "./course.ts";

// In this run, B has crashed, and A is right to suspect it.
test("a reader loses a message in a recorded run after dropping the assumption that forbids it @deep", async ({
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
