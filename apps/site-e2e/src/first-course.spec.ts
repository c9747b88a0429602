/** A course whose first part has an ending. It has eleven lessons, because a smaller one does not fold its parts. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { barriersInBothPalettes } from "./barriers.ts";
import { Course, expect, test as base } from "./course.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const lessons = Array.from({ length: 11 }, (_, place) => ({
  slug: `step-${place + 1}`,
  path: `step-${place + 1}/lesson.mdx`,
}));
const ending = { summary: "You know the basics.", next: [{ lesson: "step-4", summary: "Skip ahead." }] };
const textOf = (number: number) => `---\ntitle: Step ${number}\nsummary: A step.\n---\n\nSome text.\n`;
const exercise = (title: string) => `<Exercise id="two" title="${title}">\n\nAdd one.\n\n</Exercise>\n`;
const exerciseFiles = (slug: string) => ({
  [`${slug}/exercises/two/start.ts`]: "const count: number = 1;\n",
  [`${slug}/exercises/two/solution.ts`]: "const count: number = 2;\n",
  [`${slug}/exercises/two/test.ts`]:
    'import { judge } from "lightcone/checkers/judge";\njudge({ "it is two": () => count === 2 });\n',
});

const files = {
  "course.json": JSON.stringify({
    title: "Steps",
    description: "One after another.",
    parts: [
      { title: "Basics", summary: "The first steps.", lessons: lessons.slice(0, 2), ending },
      { title: "Depths", summary: "The other steps.", lessons: lessons.slice(2) },
    ],
  }),
  ...Object.fromEntries(lessons.map(({ path }, place) => [path, textOf(place + 1)])),
  "step-1/lesson.mdx": `${textOf(1)}\n${exercise("Count to two")}`,
  ...exerciseFiles("step-1"),
  "step-2/lesson.mdx": [
    textOf(2),
    "<Takeaways ends>\n\n- Steps add up.\n\n</Takeaways>\n",
    "## One more\n",
    exercise("Count again"),
  ].join("\n"),
  ...exerciseFiles("step-2"),
};

const test = base.extend<{ url: string }>({
  url: async ({ context }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), text);
    }
    const served = await serveToAuthor(context, { folder, shownAs: "" });
    await use(served.url);
    await served.close();
    await rm(folder, { recursive: true });
  },
});

test("the home page shows the first course and folds the rest, and that course ends in a finale @quick", async ({
  page,
  url,
}) => {
  const { messages } = new Course(page, url);
  await page.goto(url);
  const cards = page.locator(".first-course .lesson-entry > a");
  const folded = page.locator(".home-part .lesson-entry > a").first();
  await expect(cards).toHaveText(["Step 1", "Step 2"]);
  await expect(folded).toBeHidden();
  await page.getByRole("heading", { name: "Depths" }).click();
  await expect(folded).toBeVisible();

  await cards.last().click();
  const finale = page.getByRole("region", { name: "End of the lesson" });
  await expect(finale.getByRole("heading", { name: "The end of “Basics”" })).toBeVisible();
  await expect(finale.getByRole("link", { name: "Count to two" })).toHaveAttribute(
    "href",
    "/lessons/step-1/#exercise-two",
  );
  await expect(finale.locator(".next-step")).toHaveAttribute("href", "/lessons/step-4/");
  await expect(page.locator(".neighbors a[rel=next]")).toHaveAttribute("href", "/lessons/step-3/");

  const contents = page.getByRole("navigation", { name: "Contents" });
  await expect(contents.getByText("Depths")).toBeHidden();
  await contents.getByText("Other parts").click();
  await expect(contents.getByText("Depths")).toBeVisible();

  await test.step("the finale follows the key points, and leaves out the extras after it", async () => {
    await expect(page.locator(".lc-takeaways + .lesson-ending + .extras-start + #one-more")).toBeVisible();
    await expect(page.locator(".facts summary")).toContainText("1 min read");
    await expect(page.locator(".extras-start")).toContainText("takes about 15 min");
    await expect(finale).toContainText("There is 1 exercise to solve.");
    await expect(finale).not.toContainText("Count again");
    await contents.getByText("Sections").click();
    await expect(contents.locator(".extras-title + .sections")).toContainText("One more");
    expect(await barriersInBothPalettes(page)).toEqual([]);

    const bottom = page.getByRole("region", { name: "End of the extras" });
    await expect(bottom.getByRole("link", { name: "Count again" })).toHaveAttribute("href", "#exercise-two");
    await bottom.locator(".next-step").click();
    await expect(page).toHaveURL(/\/lessons\/step-4\/$/);
  });
  expect(messages).toEqual([]);
});
