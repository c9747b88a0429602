import { barriers } from "./barriers.ts";
import { expect, test } from "./course.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a reader steps through a guided run, breaks its cluster, and turns the result into code", async ({
  course,
  page,
}) => {
  await course.open("lessons/first-run/");
  const cell = course.cell("register").locator;
  const button = (name: string) => cell.getByRole("button", { name, exact: true });
  const press = (name: string) => button(name).press("Enter");
  const caption = cell.locator("[aria-current=step]");
  await page.locator(".lc-guide").hover(); // a picture comes alive when it is in view
  await button("Step through").click();
  await expect(caption).toContainText("Ann asks A to write.");
  await press("Cluster");
  await expect(button("Diagram")).toBeFocused();
  await press("Next");
  await expect(caption).toContainText("hears from A first.");

  const picture = cell.locator(".lc-cluster-floor").getByRole("img");
  await picture.locator("[data-action=crash]").nth(2).click();
  await expect(picture).toHaveAccessibleName(/C: crashed/);
  await press("Restart C");
  await expect(picture).toHaveAccessibleName(/C: up/);
  await press("Cut the link");
  await expect(picture).toHaveAccessibleName(/Cut links: B and C\./);
  await press("Heal the link");
  await expect(picture).not.toHaveAccessibleName(/Cut links/);
  await press("Drop the message");
  await expect(cell.locator(".lc-fork-head")).toContainText(/is lost\. It no longer assumes/);

  await cell.getByRole("slider").press("End");
  await cell.getByLabel("Request to C").fill("{ f: read");
  await press("Send");
  await expect(cell.getByRole("alert")).toContainText("Write it as JSON");
  await cell.getByLabel("Request to C").fill('{ f: "read" }');
  await press("Send");
  await expect(picture).toHaveAccessibleName(/Guest: up/);
  expect(await barriers(page)).toEqual([]);

  // The page keeps the code only if it gives the fingerprint of the changed run.
  await press("Turn into code");
  await expect(course.cell("register").status).toHaveText(/up to date/);
  await expect(cell.locator(".lc-code").first()).toContainText("requests:");
  await press("Diagram");
  await expect(cell.locator(".lc-faults")).toContainText("the link between C and B heals");
  await expect(button("Undo the code change")).toBeVisible();
});

test("all captions are printed, even while the reader steps through them", async ({ course, page }) => {
  await course.open("lessons/first-run/");
  const captions = page.locator(".lc-guide li:visible");
  await page.locator(".lc-guide").hover(); // a picture comes alive when it is in view
  await page.getByRole("button", { name: "Step through" }).click();
  await expect(captions).toHaveCount(1);
  await page.emulateMedia({ media: "print" });
  await expect(captions).toHaveCount(3);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });
  test("the captions are a list, and the diagram has their numbers", async ({ course, page }) => {
    await course.open("lessons/first-run/");
    await expect(page.locator(".lc-guide li:visible")).toHaveCount(3);
    await expect(page.locator(".lc-view-horizontal .lc-step-mark")).toHaveText(["1", "2", "3"]);
  });
});
