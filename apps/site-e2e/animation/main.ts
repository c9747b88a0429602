/** Records the animation of the README from the last build of the site: a reader wins a game, and loses to the opponent. */
import { writeFile } from "node:fs/promises";
import { findBrowser } from "@lightcone/config/browser";
import { chromium, type Page } from "@playwright/test";
import { type Cell, Course, expect, saveData, withoutServiceWorkers } from "../src/course.ts";
import { withRealCourse } from "../src/sites.ts";
import { Camera } from "./camera.ts";
import { encodeGif, type Frame } from "./gif.ts";

const target = new URL("../../../docs/scene.gif", import.meta.url);
const maxBytes = 600_000;

async function record(page: Page, url: string): Promise<readonly Frame[]> {
  await page.addInitScript(withoutServiceWorkers);
  await page.addInitScript(saveData);
  await page.clock.install();
  const course = new Course(page, url);
  await course.open("lessons/introduction/");
  const cell = course.cell("lose-the-photo");
  await cell.scene.wake();
  await page.addStyleTag({
    content: "#cell-lose-the-photo ~ *, p:has(~ #cell-lose-the-photo) { opacity: 0 }",
  });

  const camera = await Camera.start(cell.locator);
  await win(camera, cell);
  await repairBadly(camera, cell);
  expect(course.messages, "errors and warnings of the browser").toEqual([]);
  return camera.frames;
}

async function win(camera: Camera, { scene }: Cell): Promise<void> {
  await camera.hold(1_500);
  await camera.click(scene.button("Next"));
  await camera.rollUntil(scene.caption.filter({ hasText: "A has the photo" }));
  await camera.hold(1_200);

  await camera.click(scene.button(/^Message Copy/));
  await camera.click(scene.item("Lose it"));
  await camera.rollUntil(scene.button("Replay"));

  await camera.click(scene.button(/^Node A/));
  await camera.click(scene.item("Crash A"));
  await camera.rollUntil(scene.caption.filter({ hasText: "The photo is gone" }));
  await camera.hold(3_000);
}

/** Sending the copy first does not help, because it can still be lost. */
async function repairBadly(camera: Camera, cell: Cell): Promise<void> {
  const editor = cell.locator.locator(".lc-light-input");
  await camera.click(cell.button("Edit"));
  await camera.rollUntil(editor);
  await camera.retype(editor, '"tell the phone", "copy to B"', '"copy to B", "tell the phone"');
  await camera.click(cell.locator.locator(".lc-bar").getByRole("button", { name: "Attack my code" }));
  await camera.rollUntil(cell.scene.caption.filter({ hasText: "The opponent wins" }));
  await camera.hold(5_000);
}

const found = findBrowser();
if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");

await withRealCourse(async ({ url }) => {
  const browser = await chromium.launch({ executablePath: found.path, args: found.args });
  try {
    const page = await browser.newPage({ viewport: { width: 800, height: 790 }, deviceScaleFactor: 1 });
    const frames = await record(page, url);
    const gif = await encodeGif(frames);
    if (gif.length > maxBytes)
      throw new Error(`The animation has ${gif.length} bytes; the limit is ${maxBytes}.`);
    await writeFile(target, gif);
    const seconds = frames.reduce((sum, { durationMs }) => sum + durationMs, 0) / 1_000;
    console.log(`Wrote docs/scene.gif: ${seconds.toFixed(1)} seconds, ${Math.round(gif.length / 1_000)} kB.`);
  } finally {
    await browser.close();
  }
});
