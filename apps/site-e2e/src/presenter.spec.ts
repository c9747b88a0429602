/** The presenter's window, and private notes. */
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportCourse, serveCourse } from "@lightcone/site-builder";
import type { Page } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test as base } from "./course.ts";
import { eachSlide, projector } from "./slides.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const notes = (text: string) => `<div data-slide="notes">\n\n${text}\n\n</div>`;
const drawing = (title: string) => `<svg xmlns="http://www.w3.org/2000/svg"><title>${title}</title></svg>`;
const common = [
  "---\ntitle: Clocks\nsummary: Week two\n---",
  "## Time\n\n### Drift\n\nA clock drifts by $\\rho^2$.",
  notes("Tell the hush-hush story.[^a] ![A clock](hush-hush.svg)"),
  '```ts cell id=drift title="A day"\n6 * 7\n```',
  "That is a lot.\n\n![A dial](dial.svg)",
  '## Nothing\n\n<div data-slide="skip">\n\nBring a pencil.\n\n</div>',
  '<aside class="notes">\n\n### A hush-hush heading\n\n![A clock](hush-hush.svg)\n\n</aside>',
  '<div data-slide="Notizen">\n\nSee the hush-hush <Cite id="hush-hush" />.\n\n</div>',
  "## End\n\nGoodbye.\n\n[^a]: A hush-hush footnote.",
];
const inMdx = [
  'import First from "./first.mdx"\nimport Second from "./second.md"\n\n<First />\n\n<Second />',
  notes('See <Cite id="hush-hush" />.'),
  `<Question ask="Why?">\n\nHeat.\n\n${notes("A hush-hush answer.")}\n\n</Question>`,
  `<Takeaways>\n\n- Clocks drift.\n\n${notes("A hush-hush point.")}\n\n</Takeaways>`,
];
const lessons = ["md", "mdx"].map((slug) => ({ slug, path: `lesson.${slug}` }));
const files = {
  "course.json": JSON.stringify({
    title: "Notes",
    description: "Notes.",
    parts: [{ title: "Time", summary: "All.", lessons }],
  }),
  "bibliography.json": JSON.stringify({
    "hush-hush": { authors: ["The lecturer"], title: "A hush-hush draft", venue: "Unpublished", year: 2020 },
  }),
  "lesson.md": [...common, "<Notes>A hush-hush joke.</Notes>"].join("\n\n"),
  "lesson.mdx": [...common, ...inMdx].join("\n\n"),
  "first.mdx": `A shared part.\n\n${notes("A hush-hush aside.")}`,
  "second.md": `Another one.\n\n${notes("A hush-hush remark.")}`,
  "hush-hush.svg": drawing("hush-hush"),
  "dial.svg": drawing("public dial"),
};

const test = base.extend<{ folder: string }>({
  folder: async ({}, use) => {
    const folder = await mkdtemp(join(tmpdir(), "lecture-"));
    await mkdir(join(folder, "course"));
    for (const [path, text] of Object.entries(files)) await writeFile(join(folder, "course", path), text);
    await use(join(folder, "course"));
    await rm(folder, { recursive: true });
  },
});

test.use({ viewport: projector });

async function openNotes(page: Page): Promise<Page> {
  await expect(page.locator(".lc-slide-bar")).toBeVisible();
  const opened = page.waitForEvent("popup");
  await page.keyboard.press("p");
  const presenter = await opened;
  await expect(position(presenter)).toContainText(" / ");
  return presenter;
}

const position = (presenter: Page) => presenter.locator(".lc-notes-window [role=status]");
const notice = (presenter: Page) => presenter.locator(".lc-notes-window [role=alert]");
const notesIn = (presenter: Page) => presenter.getByRole("region", { name: "Notes" });

test("the presenter's window drives the slides, and only it shows the next answer @quick", async ({
  course,
  page,
}) => {
  await course.open("lessons/system-models/#slide=question-who-errs");
  const presenter = await openNotes(page);
  await expect(presenter.locator("#question-who-errs .lc-room-answer")).toBeInViewport();
  await expect(page.locator("#question-who-errs > :visible")).toHaveClass(["lc-room-question"]);
  await presenter.keyboard.press("Escape"); // must not show the lesson to the audience
  await presenter.keyboard.press("PageDown");
  await expect(page.locator("#question-who-errs .lc-room-answer")).toBeVisible();
  await expect(presenter.locator("#cell-three-networks")).toBeInViewport();
  await expect(presenter.frameLocator(".lc-current-slide iframe").locator(".lc-room-answer")).toBeVisible();
  await presenter.keyboard.press("b");
  await expect(page.locator(".lc-slide-blank")).toBeVisible();
  await expect(notice(presenter)).toContainText("black screen");
});

test("the two windows find each other after reloads, and two lessons stay apart", async ({
  course,
  page,
  context,
}) => {
  await course.open("lessons/system-models/#slide=title");
  const presenter = await openNotes(page);
  expect(await barriersInBothPalettes(presenter)).toEqual([]);
  const other = await context.newPage();
  await other.goto(page.url());
  const otherPresenter = await openNotes(other);

  await page.reload();
  await expect(position(presenter)).toHaveText(/^1 \//);
  await presenter.reload();
  await presenter.getByRole("button", { name: "Next →" }).click();
  await expect(position(presenter)).toHaveText(/^2 \//);
  await expect(position(otherPresenter)).toHaveText(/^1 \//);
  expect(other.url()).toContain("#slide=title");
  await presenter.keyboard.press("f");
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);

  await page.keyboard.press("Escape");
  await expect(notice(presenter)).toContainText("press Present there");
  await course.open("lessons/scenes/#slide=title");
  await expect(presenter).toHaveURL(/lessons\/scenes\//);
  await expect(position(presenter)).toHaveText(/^1 \//);
  await presenter.close();
  await (await openNotes(page)).close();

  await other.close();
  await otherPresenter.getByRole("link", { name: "Show the slides here" }).click();
  await expect(otherPresenter.locator(".lc-slide-bar")).toBeVisible();
});

test("a blocked window has a remedy", async ({ course, page }) => {
  await page.addInitScript(() => void (window.open = () => null));
  await course.open("lessons/system-models/#slide=title");
  await page.getByRole("button", { name: "Notes" }).click();
  await expect(page.locator(".lc-slide-bar [role=alert]")).toContainText("Allow pop-ups");
});

test("in a preview, the notes have the paragraphs that slides leave out, and the private ones", async ({
  page,
  folder,
}) => {
  const served = await serveToAuthor(page.context(), { folder, shownAs: "" });
  try {
    for (const { slug } of lessons) {
      await page.goto(`${served.url}lessons/${slug}/`);
      expect(await page.locator("article").innerText()).not.toContain("hush-hush story");
      await page.goto(`${served.url}lessons/${slug}/#slide=drift`); // the address of the heading
      await expect(page.locator(".lc-slide-title")).toHaveText(/^Drift\s*A day$/);
      const presenter = await openNotes(page);
      await expect(notesIn(presenter)).toContainText(/A clock drifts.*hush-hush story.*That is a lot/s);
      await expect(notesIn(presenter).locator(".katex")).toBeVisible();
      await presenter.close();
      await page.keyboard.press("Home");
      const headings: string[] = [];
      for await (const { id } of eachSlide(page)) {
        expect(await page.locator("article").innerText()).not.toContain("hush-hush");
        if ((await page.locator("[data-view=heading]").count()) > 0) headings.push(id);
      }
      expect(headings).toEqual(["time"]);
    }
  } finally {
    await served.close();
  }
});

test("private notes are in no file of a built site, and `start` does not serve them", async ({ folder }) => {
  const out = join(folder, "../out");
  await exportCourse({ folder, out, compress: false, origin: "https://example.org" });
  const entries = await readdir(out, { recursive: true, withFileTypes: true });
  const paths = entries.filter((each) => each.isFile()).map((each) => join(each.parentPath, each.name));
  const having = async (text: string) => {
    const found: string[] = [];
    for (const path of paths)
      if (path.includes(text) || (await readFile(path)).includes(text)) found.push(path);
    return found.map((path) => path.slice(out.length + 1));
  };
  expect(await having("hush-hush")).toEqual([]);
  expect(await having("public dial")).not.toEqual([]);
  const withText = await having("Goodbye.");
  expect(withText.length).toBeGreaterThan(3);

  const served = await serveCourse({ folder, shownAs: "" });
  try {
    for (const path of withText) {
      const text = await (await fetch(served.url + path.replace(/index\.html$/, ""))).text();
      expect(text, path).toContain("Goodbye.");
      expect(text, path).not.toContain("hush-hush");
    }
  } finally {
    await served.close();
  }
});
