/** The whole real course, published under a sub-path with the command that the manual gives. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { exercisesIn, expectVerdicts } from "./answers.ts";
import { expect, test as base } from "./course.ts";
import { withPlainHost } from "./plain-host.ts";
import { lessons } from "./real-course.ts";
import type { Site } from "./sites.ts";
import { readCode } from "./light-editor.ts";

const root = join(import.meta.dirname, "../../..");

/** Only the output goes elsewhere: to `public/course` in this folder. */
async function buildByManual(folder: string): Promise<void> {
  const manual = await readFile(join(root, "docs/managing-a-course.md"), "utf8");
  const recipe = /^\$ npx --no lightcone (build .*--out public\/course.*)$/m.exec(manual)?.[1];
  expect(recipe, "the manual's command for a sub-path").toBeDefined();
  const args = recipe!.split(" ").map((word) => (word === "public/course" ? join(folder, word) : word));
  const command = join(root, "apps/cli/bin/lightcone.mjs");
  const { stdout } = await promisify(execFile)(process.execPath, [command, ...args], { cwd: root });
  expect(stdout, "every lesson is recorded, so the build runs no cell").toMatch(/^✓ The site is in /);
}

const test = base.extend<object, { site: Site }>({
  site: [
    async ({}, use) => {
      const folder = await mkdtemp(join(tmpdir(), "published-"));
      try {
        await buildByManual(folder);
        await withPlainHost(join(folder, "public"), (url) => use({ url: `${url}course/` }));
      } finally {
        await rm(folder, { recursive: true });
      }
    },
    { scope: "worker", timeout: 3_600_000 },
  ],
});
test.use({ isLight: true, hasServiceWorker: true });

test("a reader plays, edits and answers on a plain host", async ({ course, page, site }) => {
  await test.step("lessons and removed cells have their public addresses", async () => {
    const read = async (path: string) => (await page.request.get(site.url + path)).text();
    const sitemap = await read("sitemap.xml");
    for (const { slug } of lessons)
      expect(sitemap).toContain(`<loc>https://example.org/course/lessons/${slug}/</loc>`);
    const removed = "embed/capstone/draw-sales/";
    expect(await read(`${removed}oembed.json`)).toContain(`https://example.org/course/${removed}`);
  });

  await course.open("lessons/cap/");
  const game = course.cell("cut-the-cable");
  async function move({ scene }: typeof game, name: string) {
    await scene.button(name).click();
    await expect(scene.button("Start again")).toBeVisible();
    await expect(scene.player).toHaveAttribute("aria-busy", "false");
    await scene.ended();
  }

  await test.step("play", async () => {
    await game.scene.wake();
    for (const name of ["Cut the link", "Ann moves house", "Bob asks B"]) await move(game, name);
    await expect(game.scene.caption).toContainText("isn't consistent. You win");
  });

  await test.step("edit", async () => {
    // While this cell is edited, the game is beside its code.
    const cell = course.cell("read-and-write");
    const { scene } = cell;
    await cell.button("Edit").click();
    const editor = cell.locator.locator(".lc-light-input");
    const source = await readCode(editor);
    await editor.fill(source.replace("return server.address", 'throw new Error("not sure")'));
    await cell.run();
    await expect(scene.button("Start again")).toBeHidden();
    await move(cell, "Bob asks B");
    await expect(scene.caption).toContainText("isn't available. You win");
  });

  await test.step("check an exercise", async () => {
    const { folder } = lessons.find(({ slug }) => slug === "cap")!;
    await expectVerdicts(course, exercisesIn(folder)[0]!);
  });

  await expect(page.locator("script[data-offline]")).toHaveAttribute("data-state", "stored");
});
