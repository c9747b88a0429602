import { barriersInBothPalettes } from "./barriers.ts";
import { Course, expect, test } from "./course.ts";

test("the docs begin with the tour, and its contents lead to a guide whose examples run @quick", async ({
  course,
  page,
}) => {
  await course.open("docs/");
  await page.getByRole("main").getByRole("link").first().click();
  await expect(page).toHaveURL(/docs\/tour\/$/);
  const picture = page.locator(".prose img").first();
  await picture.scrollIntoViewIfNeeded();
  await expect(picture).toHaveAttribute("loading", "lazy");
  await expect(picture).toHaveJSProperty("naturalWidth", Number(await picture.getAttribute("width")));

  await page.setViewportSize({ width: 360, height: 700 });
  await page.getByRole("button", { name: "Contents" }).press("Enter");
  const contents = page.getByRole("navigation", { name: "Contents" });
  await contents.getByText("Test", { exact: true }).press("Enter");
  await contents.getByRole("link", { name: "Test in the simulator" }).press("Enter");
  const cell = course.cell("handlers");
  await expect(cell.value).toContainText("lock");
  await cell.run();
  await expect(cell.value).toContainText("lock");
});

test("the previews of the gallery work in another course, under a base path", async ({
  page,
  basePathSite,
}) => {
  const course = new Course(page, basePathSite.url);
  await course.open("docs/lesson-syntax/");
  await page.locator(".mermaid-diagram").scrollIntoViewIfNeeded();
  await expect(page.locator(".mermaid-diagram svg")).toContainText("Candidate");
  await expect(page.getByText("63% are slow.")).toBeHidden();
  const answers = course.cell("enough-answers").locator;
  await answers.getByRole("slider", { name: "Replicas", disabled: false }).press("End");
  await expect(answers).toContainText("8 (enough)");
  const exercise = page.locator(".lc-exercise");
  await exercise.getByRole("button", { name: /^Check/ }).click();
  await expect(exercise).toContainText("Too few.");
  expect(course.messages).toEqual([]);

  await page.getByRole("link", { name: "bibliography" }).click();
  await expect(page.getByRole("heading", { name: "Pages that are not on this site" })).toBeInViewport();
});

test("the search finds a function, its example runs, and a hover and an error link to the reference", async ({
  course,
  page,
  site,
}) => {
  await course.open("");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("dialog").getByRole("combobox").fill("preferenceList");
  await page.getByRole("option", { name: "preferenceList lightcone/protocols/hash-ring" }).click();
  await expect(page.locator("#preferenceList")).toBeInViewport();
  const cell = course.cell("preference-list");
  await cell.run();
  await expect(cell.value).toBeVisible();
  expect(await barriersInBothPalettes(page)).toEqual([]);

  const address = (anchor: string) => new URL(`docs/simulation/#${anchor}`, site.url).href;
  await cell.write('import { synchronous } from "lightcone/simulation"; synchronous({ deltaMs: -1 });');
  await cell.button("Run").click();
  await expect(cell.failure.getByRole("link", { name: "synchronous.deltaMs" })).toHaveAttribute(
    "href",
    address("synchronous.deltaMs"),
  );

  const link = page.locator(".monaco-hover").getByText("synchronous in the reference");
  await expect(async () => {
    await page.mouse.move(0, 0); // the types may not be loaded yet
    await cell.locator.locator(".view-line").getByText("synchronous", { exact: true }).last().hover();
    await expect(link).toBeVisible({ timeout: 3_000 });
  }).toPass();
  const [opened] = await Promise.all([page.context().waitForEvent("page"), link.click()]);
  await expect(opened).toHaveURL(address("synchronous"));
});
