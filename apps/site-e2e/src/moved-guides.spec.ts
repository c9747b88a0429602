/** The guide "diagrams" was split, mainly between "debugging" and "scenes", and "views" became a part of "scenes". */
import { expect, test } from "./course.ts";
import { saveEdit } from "./saved-work.ts";

test("the address of a removed guide leads to the page that has its heading, also under a base path", async ({
  page,
  site,
  basePathSite,
}) => {
  const moves = {
    "diagrams/": "debugging/",
    "labs/": "tour/#labs",
    "diagrams/#draw-from-code": "scenes/#draw-from-code",
    "scenes/#watch-and-touch-a-scene": "tour/#watch-and-touch-a-scene",
  };
  for (const { url } of [site, basePathSite])
    for (const [before, today] of Object.entries(moves)) {
      await page.goto("about:blank");
      await page.goto(`${url}docs/${before}`, { waitUntil: "commit" });
      await expect(page).toHaveURL(`${url}docs/${today}`);
    }
});

test("without scripts, the address of a removed guide leads to its successor", async ({
  browser,
  basePathSite,
}) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${basePathSite.url}docs/views/`, { waitUntil: "commit" });
  await expect(page).toHaveURL(`${basePathSite.url}docs/scenes/`);
  await context.close();
});

test("a saved edit of a removed guide appears in its example, or as text if the example is gone", async ({
  course,
  page,
}) => {
  await course.open("docs/scenes/");
  const cell = course.cell("figures-without-a-run");
  await cell.run(); // the page creates the database at its first use
  await saveEdit(page, { lesson: "docs-views", cell: "figures-without-a-run", source: '"moved";' });
  await saveEdit(page, { lesson: "docs-views", cell: "start", source: '"removed";' });
  await page.reload();
  await expect(cell.locator.locator(".lc-listing")).toHaveText('"moved";');
  await page.getByText("Your edit of the cell “start”").click();
  await expect(page.locator(".lc-cut-edit pre")).toHaveText('"removed";');
});

test("a guide takes the edits of its cells from a guide that was split, and leaves the others", async ({
  course,
  page,
}) => {
  await course.open("docs/debugging/");
  const id = "read-a-scene";
  const cell = course.cell(id);
  await cell.button("Code").click();
  await cell.run();
  await saveEdit(page, { lesson: "docs-scenes", cell: id, source: '"moved";' });
  await saveEdit(page, { lesson: "docs-scenes", cell: "other", source: '"stays";' });
  await saveEdit(page, { lesson: "docs-diagrams", cell: "gone", source: '"removed";' });
  await page.reload();
  await expect(cell.locator.locator(".lc-listing")).toHaveText('"moved";');
  await expect(page.locator(".lc-cut-edit pre")).toHaveText(['"removed";']);
});
