/** An author's components that draw an input and the data of cells. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openBadNetwork } from "./bad-network.ts";
import { Course, expect, test as base } from "./course.ts";
import { serveToAuthor } from "./serve-to-author.ts";

const lesson = `---
title: Votes
summary: S
---

export function Dots({ tally }) {
  if (tally.votes === 10) throw new Error("too many");
  return <p className="dots">{"●".repeat(tally.votes)}</p>;
}

<Predict id="guess" cell="tally">

How many votes are there?

- [x] Six

  Yes.

- [ ] Two

  No.

</Predict>

<Slider name="size" label="Size" min={1} max={9} value={3} />

\`\`\`ts cell id=tally
({ votes: 2 * size });
\`\`\`

<Dots tally={cells.tally} />

The {inputs.size} nodes have {cells.tally.votes} votes.
`;

const files = {
  "course.json": JSON.stringify({
    title: "Votes",
    description: "All about votes.",
    parts: [{ title: "Part", summary: "All.", lessons: [{ slug: "votes", path: "lesson.mdx" }] }],
  }),
  "lesson.mdx": lesson,
  "recorded/tally.json": JSON.stringify({
    cell: "tally",
    outputs: [{ kind: "value", text: "{ votes: 6 }", plain: { value: { votes: 6 } } }],
    error: null,
    events: 0,
  }),
};

const test = base.extend<{ url: string }>({
  url: async ({ context }, use) => {
    const folder = await mkdtemp(join(tmpdir(), "course-"));
    await mkdir(join(folder, "recorded"));
    for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
    const served = await serveToAuthor(context, { folder, shownAs: "" });
    await use(served.url);
    await served.close();
    await rm(folder, { recursive: true });
  },
});

test("a drawing is served, waits for a prediction, follows a slider and recovers @quick", async ({
  page,
  url,
}) => {
  const { messages } = new Course(page, url);
  const response = await page.goto(`${url}lessons/votes/`);
  expect(await response!.text()).toContain('<p class="dots">●●●●●●</p>');
  const dots = page.locator(".dots");
  await expect(page.getByText("This drawing appears after your prediction.")).toBeVisible();
  await expect(dots).toBeHidden();
  await page.getByRole("button", { name: "Show it anyway" }).click();
  await expect(dots).toBeVisible();

  const slider = page.getByRole("slider", { name: "Size" });
  await slider.fill("1");
  await expect(dots).toHaveText("●●");
  await expect(page.locator("p", { hasText: "nodes have" })).toHaveText("The 1 nodes have 2 votes.");
  expect(messages).toEqual([]);

  await slider.fill("5");
  await expect(page.getByText("(Dots) cannot show this data")).toBeVisible();
  await slider.fill("2");
  await expect(dots).toHaveText("●●●●");
});

for (const [part, word] of [
  ["its bundle", "too many"],
  ["the code around it", "cannot show this data"],
] as const)
  test(`a drawing appears at the next press if ${part} was cut off`, async ({ page, url }) => {
    const network = await openBadNetwork(url);
    const fault = network.cut(word);
    await page.goto(`${network.url}lessons/votes/`);
    await page.getByRole("button", { name: "Show it anyway" }).click();
    const again = page.getByRole("button", { name: "Try again" }).first();
    await expect(again).toBeVisible();
    fault.end();
    await page.getByRole("heading", { level: 1 }).click();
    await expect(page.locator(".dots")).toHaveText("●●●●●●");
    await expect(again).toBeHidden();
    network.close();
  });
