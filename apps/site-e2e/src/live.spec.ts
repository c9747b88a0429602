/** `lightcone dev` serves a course like this while its author writes. */
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Course, expect, test } from "./course.ts";
import { serveToAuthor } from "./serve-to-author.ts";

test("a saved lesson appears in the open page, which keeps its state and survives mistakes", async ({
  page,
}) => {
  const folder = await mkdtemp(join(tmpdir(), "course-"));
  await cp(fileURLToPath(new URL("../course/content", import.meta.url)), folder, { recursive: true });
  const served = await serveToAuthor(page.context(), { folder, shownAs: "" });
  const file = join(folder, "lessons/first-run/lesson.mdx");
  const original = await readFile(file, "utf8");
  const save = async (text: string) => {
    await writeFile(file, text);
    return served.update();
  };
  const changed = (word: string) =>
    original.replace("Two nodes exchange messages", `Two ${word} exchange messages`);

  const course = new Course(page, served.url);
  await course.open("lessons/first-run/");
  const mistake = page.locator("html > [role=alert]");
  const toggle = page.getByRole("switch", { name: "A short run" });
  await toggle.uncheck();
  expect(await save(changed("friends"))).toBeNull();
  await expect(page.getByText("Two friends exchange messages")).toBeVisible();

  expect(await save(`${original}\n<Note>`)).toContain("lessons/first-run/lesson.mdx");
  await expect(mistake).toContainText("lessons/first-run/lesson.mdx");
  await expect(page.getByText("Two friends exchange messages")).toBeVisible();

  const other = await page.context().newPage();
  await other.goto(`${served.url}lessons/first-run/`);
  await expect(other.getByText("lessons/first-run/lesson.mdx")).toBeVisible();

  expect(await save(changed("neighbors"))).toBeNull();
  for (const tab of [page, other])
    await expect(tab.getByText("Two neighbors exchange messages")).toBeVisible();
  await expect(mistake).toHaveCount(0);
  await expect(toggle).not.toBeChecked();
  expect(course.messages).toEqual([]);
  await served.close();
  await rm(folder, { recursive: true });
});
