/** The slides of an instructor's notes. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test as base } from "./course.ts";
import { eachSlide, projector } from "./slides.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const command = fileURLToPath(new URL("../../cli/bin/lightcone.mjs", import.meta.url));

const rules = Array.from({ length: 30 }, (_, n) => `Rule ${n}`);
const lines = Array.from({ length: 50 }, (_, n) => `send(${n})`);
const notes = [
  "---\ntitle: Clocks\nsummary: Week two\n---",
  "## Drift\n\nClocks drift.\n\n- Heat\n- Age\n\n---\n\nSo we set them.",
  '<div data-slide="skip">\n\nBring a pencil.\n\n</div>',
  "<div data-slide>\n\n## Skew\n\n- On both\n\n</div>",
  '<div data-slide="only">\n\n## Recap\n\n- For the room\n\n</div>',
  "## Ask\n\nWhy?\n\n<details>\n<summary>Answer</summary>\n\nHeat.\n\n</details>\n\nSo cool them.",
  `## Rules\n\n${rules.map((rule) => `1. ${rule}`).join("\n")}`,
  `## Code\n\n\`\`\`ts\n${lines.join("\n")}\n\`\`\``,
  "## Quiz\n\n<details>\n<summary>How many?</summary>\n\n```ts cell id=answer\n6 * 7\n```\n\n</details>",
].join("\n\n");
const related = [
  "---\ntitle: Costs\nsummary: Week three\n---",
  'export const Bar = ({ n }) => <svg role="img" aria-label={`${n} messages`} viewBox="0 0 300 20"><rect width={n} height="20" /></svg>;',
  '## Messages\n\n<Slider name="size" label="Nodes" min={2} max={5} value={3} />',
  "```ts cell id=all\nsize * size\n```",
  '<Figure caption="All messages">\n\n<Bar n={cells.all} />\n\n</Figure>',
  "```ts cell id=cost\nconst others = size - 1;\n2 * others\n```",
  "```ts cell id=fixed\n6 * 7\n```",
  '## Practice\n\n<Drill id="count" title="Count" />',
].join("\n\n");
const drill = `import { defineDrill, field } from "lightcone/checkers/drill";
export default defineDrill((random) => {
  const n = random.integer(3, 40);
  return { question: \`Double \${n}.\`, fields: { m: field.number({ label: "Result", key: 2 * n }) }, worked: "Add." };
});`;
const lessons = ["md", "mdx"].map((slug) => ({ slug, path: `${slug}/lesson.${slug}` }));

const test = base.extend<{ url: string }>({
  url: async ({ context }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "notes-"));
    const course = {
      title: "Notes",
      description: "Notes.",
      parts: [
        { title: "Time", summary: "All.", lessons: [...lessons, { slug: "costs", path: "costs.mdx" }] },
      ],
    };
    await writeFile(join(folder, "course.json"), JSON.stringify(course));
    for (const { slug, path } of lessons) {
      await mkdir(join(folder, slug));
      await writeFile(join(folder, path), notes);
    }
    await writeFile(join(folder, "costs.mdx"), related);
    await mkdir(join(folder, "drills"));
    await writeFile(join(folder, "drills", "count.ts"), drill);
    await promisify(execFile)(process.execPath, [command, "record", "--lesson", "costs"], { cwd: folder });
    const served = await serveToAuthor(context, { folder, shownAs: "" });
    await use(served.url);
    await served.close();
    await rm(folder, { recursive: true });
  },
});

test.use({ viewport: projector });

test("notes in Markdown and MDX show every line once, and follow the author's marks", async ({
  page,
  url,
}) => {
  for (const { slug } of lessons) {
    await page.goto(`${url}lessons/${slug}/`);
    expect(await page.locator("article").innerText()).not.toMatch(/Recap|For the room/);
    await expect(page.getByText("Bring a pencil.")).toBeVisible();
    await page.getByRole("button", { name: "Present" }).click();
    const slides: string[][] = [];
    for await (const { id, overflowPx, typePx } of eachSlide(page)) {
      expect(overflowPx, id).toBeLessThanOrEqual(1);
      expect(typePx, id).toBeGreaterThanOrEqual(20);
      const texts = await page.locator(".lc-slide-title, .prose").allInnerTexts();
      slides.push(texts.join("\n").trim().split(/\n+/));
    }
    expect(slides.slice(1, 8)).toEqual([
      ["Drift", "Clocks drift.", "Heat", "Age"],
      ["Drift", "So we set them."],
      ["Skew", "On both"],
      ["Recap", "For the room"],
      ["Ask", "Why?", "Answer"],
      ["Ask", "Why?", "Answer", "Heat."],
      ["Ask", "So cool them."],
    ]);
    const quiz = slides.splice(slides.findIndex(([title]) => title === "Quiz"));
    expect(quiz).toContainEqual(["Quiz", "How many?"]);
    expect(quiz).toContainEqual(["Quiz", "6 * 7"]);
    expect(slides.slice(8).flatMap((slide) => slide.slice(1))).toEqual([...rules, ...lines]);
  }
});

test("a slide borrows the inputs that it follows, and a short value keeps its code @quick", async ({
  page,
  url,
}) => {
  const slider = page.getByRole("slider");
  const cost = page.locator("#cell-cost");
  await page.goto(`${url}lessons/costs/#slide=cell-cost`);
  await expect(page.locator(".lc-slide-bar")).toBeVisible();
  await expect(cost.locator(".lc-code")).toBeVisible();
  await slider.press("ArrowRight");
  await expect(cost.locator(".lc-printed")).toHaveText("6");
  await page.keyboard.press("PageUp");
  await expect(slider).toBeHidden();
  await page.keyboard.press("PageUp");
  await slider.press("ArrowRight");
  await expect(page.getByRole("img", { name: "25 messages" })).toBeInViewport();
  await page.goto(`${url}lessons/costs/#slide=cell-fixed`);
  await expect(page.locator("#cell-fixed .lc-output")).toBeVisible();
  await expect(slider).toBeHidden();
  await page.keyboard.press("PageDown");
  await expect(page.locator(".lc-slide-title")).toHaveText(/^Practice\s*Count$/);
});
