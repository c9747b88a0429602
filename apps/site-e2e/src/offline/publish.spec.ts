/** The host replaces all its files while a page is open. */
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Course, expect } from "../course.ts";
import { savedEdits } from "../saved-work.ts";
import { nextMark } from "./host.ts";
import {
  clearHttpCache,
  clickAndStoreExtras,
  editAndRun,
  expectState,
  goOffline,
  onlyRead,
  storedAddresses,
  test,
} from "./reader.ts";
import { serveToAuthor } from "../serve-to-author.ts";

const oldText = "Two nodes exchange";
const newText = "Two peers exchange";

test("an open page keeps its version, a reload shows the new one, and the old files go when no page needs them", async ({
  course,
  host,
  page,
  context,
}) => {
  const oldFiles = async () =>
    (await storedAddresses(page)).filter(
      (address) => /chunks|generated/.test(address) && !address.includes(nextMark),
    );
  const other = new Course(await context.newPage(), host.url);
  await onlyRead(other, "lessons/first-run/");
  await onlyRead(course);
  await clickAndStoreExtras(page);
  await host.publish(oldText, newText);
  await clearHttpCache(page);

  await other.page.reload();
  await expect(other.page.getByText(newText)).toBeVisible();
  await expectState(other.page, "stored");

  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await page.bringToFront();
  // The page has loaded the lesson's own modules while the reader read, but not this one.
  const cell = course.cell("timeouts");
  await cell.write('import { raft } from "lightcone/protocols/raft"; `raft is a ${typeof raft}`;');
  await cell.run();
  await expect(cell.value).toContainText("raft is a function");
  expect(asked.join()).toContain("/generated/doors/protocols-raft.");
  await editAndRun(course);
  expect(asked.join()).not.toContain(nextMark);
  expect(await oldFiles()).not.toEqual([]);

  // The reader never opens this lesson online again.
  await other.page.close();
  await onlyRead(course, "lessons/first-run/");
  expect(await oldFiles()).toEqual([]);
  await goOffline(course, host);
  await course.open();
  await course.cell("timeouts").run();
  await expect(course.cell("timeouts").value).toContainText("function 42");
});

test.describe("without service workers", () => {
  test.use({ hasServiceWorker: false, isLight: true });

  test("an old page gets no new module, says what to do, and loses no work", async ({
    course,
    host,
    page,
  }) => {
    await course.open();
    await expectState(page, "unsupported");
    const cell = course.cell("timeouts");
    await cell.write("1;");
    await cell.run();
    await host.publish(oldText, newText);

    await cell.locator
      .locator(".lc-light-input")
      .fill('import { raft } from "lightcone/protocols/raft"; typeof raft;');
    await cell.run(/^not run yet/);
    await expect(cell.locator).toContainText("reload the page: the course may have a new version");
    await expect.poll(async () => JSON.stringify(await savedEdits(page))).toContain("typeof raft");
    await page.reload();
    await cell.run();
    await expect(cell.value).toContainText("function");
  });
});

test("a development server at the address of a stored course shows its own pages, and the worker leaves", async ({
  host,
  page,
}) => {
  await host.addRootCourse();
  const course = new Course(page, new URL("/", host.url).href);
  await onlyRead(course, "lessons/first-run/");
  await host.stop();

  const folder = await mkdtemp(join(tmpdir(), "course-"));
  await cp(fileURLToPath(new URL("../../course/content", import.meta.url)), folder, { recursive: true });
  const served = await serveToAuthor(page.context(), { folder, shownAs: "", port: host.port });
  try {
    await page.reload();
    await expect(page.locator("script[data-messages]")).toBeAttached();
    await course.cell("rounds").run();
    await expect
      .poll(() =>
        page.evaluate(async () => [await navigator.serviceWorker.getRegistrations(), await caches.keys()]),
      )
      .toEqual([[], []]);
    expect(course.messages).toEqual([]);
  } finally {
    await served.close();
    await rm(folder, { recursive: true });
  }
});
