import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";

test("the docs begin with the first protocol, whose examples run in the page @quick", async ({
  course,
  page,
}) => {
  await course.open("docs/");
  await page.getByRole("main").getByRole("link").first().click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Write a protocol in ten minutes");
  await course.cell("handlers").run();
  await expect(course.cell("handlers").value).toContainText("lock");
  await expect(page.getByRole("link", { name: "Reading and debugging runs" })).toHaveAttribute(
    "href",
    "/docs/debugging/",
  );
});

test("the search finds a function, its example runs, and a hover and an error link to the reference", async ({
  course,
  page,
  site,
}) => {
  await course.open("");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("dialog").getByRole("combobox").fill("preferenceList");
  await page.getByRole("option", { name: "preferenceList, lightcone/protocols/hash-ring" }).click();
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
