import { spawnSync } from "node:child_process";
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test, withoutServiceWorkers } from "../course.ts";
import { arrowTo, button, downloaded, press, tabTo } from "./notebook.ts";
import * as ring from "./token-ring.ts";
import { expectCode } from "../light-editor.ts";

test.use({ isLight: true });

for (const width of [390, 1280])
  test(`from the keyboard at ${width} px, a student writes a token ring, breaks it, and shares it`, async ({
    course,
    page,
    browser,
  }, { outputDir }) => {
    await page.setViewportSize({ width, height: 844 });
    await course.open("notebook/");
    for (const source of [ring.protocol, ring.run]) {
      await press(button(page, "Add code"));
      await expect(page.locator(".lc-light-input").last()).toBeFocused();
      await page.keyboard.insertText(source);
      await page.keyboard.press("Escape");
    }
    const cell = course.cell("code-2");
    await press(cell.button("Run"));
    await expect(cell.status).toHaveText("up to date");
    const fingerprint = cell.locator.locator(".lc-fingerprint code");
    const calm = await fingerprint.textContent();

    const { scene } = cell;
    await tabTo(scene.button("Back"));
    while (await scene.button("Back").isEnabled()) await page.keyboard.press("ArrowLeft");
    await tabTo(scene.locator.getByRole("toolbar").locator("> [tabindex='0']"));
    await arrowTo(scene.button(/^Link between A and B/));
    await page.keyboard.press("Enter");
    await arrowTo(scene.item("Lose “Token”"));
    await page.keyboard.press("Enter");
    await expect(scene.caption).toContainText("The run ends differently");

    async function openElsewhere() {
      await press(button(page, "Share"));
      const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
      expect(link.length).toBeLessThanOrEqual(2_000);
      await page.keyboard.press("Escape");
      const context = await browser.newContext({ viewport: { width, height: 844 } });
      await context.addInitScript(withoutServiceWorkers);
      const other = await context.newPage();
      await other.goto(link);
      await expect(other.getByText("Somebody else wrote this notebook")).toBeVisible();
      await expect(other.locator("[data-status]")).toHaveText(["not run yet", "not run yet"]);
      await expect(other.locator("iframe")).toHaveCount(0); // not even the sandbox has started
      await press(button(other.locator("#cell-code-2"), "Run"));
      await expect(other.getByText("This execution is identical to the shared one.")).toBeVisible();
      return other;
    }
    const first = await openElsewhere();
    await expect(first.getByText("The execution with the added faults is identical")).toBeVisible();
    expect(first.url(), "a replay saves nothing").not.toContain("#my/");
    await first.context().close();

    await press(scene.button("Inspect"));
    await press(scene.button("More tools"));
    await expect(scene.changes).toContainText("every node gets a turn");
    await press(scene.button("Turn into code"));
    await expectCode(cell.locator.locator(".lc-light-input"), /drop\("A", "B"/);
    await press(cell.button("Run"));
    await expect(cell.status).toHaveText("up to date");
    await expect(fingerprint).not.toHaveText(calm!);
    const second = await openElsewhere();
    await expect(second.locator(".lc-fingerprint code")).toHaveText((await fingerprint.textContent())!);
    expect(await second.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
    await second.context().close();

    await press(button(page, "Share"));
    const file = await downloaded(page, () => press(button(page, "Save as a file")));
    // Starting the compiler takes seconds, and the file does not depend on the width.
    if (width === 1280) await expectToPassCheck(file.buffer, outputDir);
  });

async function expectToPassCheck(lesson: Buffer, folder: string): Promise<void> {
  await mkdir(join(folder, "content/ring"), { recursive: true });
  await writeFile(join(folder, "content/ring/lesson.mdx"), lesson);
  const part = { title: "Rings", summary: "One ring.", lessons: [{ slug: "ring", path: "ring/lesson.mdx" }] };
  const contents = { title: "Course", description: "A course with one notebook.", parts: [part] };
  await writeFile(join(folder, "content/course.json"), JSON.stringify(contents));
  await copyFile(
    new URL("../../course/content/library.ts", import.meta.url),
    join(folder, "content/library.ts"),
  );
  const command = fileURLToPath(new URL("../../../cli/bin/lightcone.mjs", import.meta.url));
  for (const action of ["record", "check"]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, [command, action], {
      cwd: folder,
      encoding: "utf8",
    });
    expect(status, stdout + stderr).toBe(0);
  }
}
