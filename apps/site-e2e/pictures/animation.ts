/** The animation of the README: a plausible repair of the checkout in `fallacies`, the scenario that refutes it, and the right repair. */
import type { Locator } from "@playwright/test";
import { type Course, expect } from "../src/course.ts";
import { Camera } from "./camera.ts";
import { encodeGif } from "./gif.ts";

/** The narrowest window in which the page shows code beside its scene. */
const viewport = { width: 1200, height: 790 };
const longestMs = 22_000;

export async function animation(course: Course): Promise<Buffer> {
  const { page } = course;
  await page.setViewportSize(viewport);
  await course.open("lessons/fallacies/");
  const checkout = course.cell("checkout");
  const check = checkout.button("Check");
  await checkout.edit();
  await check.click();
  const frame = page.locator("[data-beside]");
  const editor = frame.locator(".lc-light-input");
  const captionWith = (hasText: string) => frame.locator(".lc-scene-caption").filter({ hasText });
  await expect(captionWith("payment failed")).toBeVisible();

  const camera = await Camera.start(frame);
  await camera.hold(3_200);

  await retryWithTimeAsKey(camera, editor);
  await camera.click(check);
  await camera.cutTo(captionWith("Bea reads"));
  await camera.hold(4_800);

  await camera.retype(editor, "String(Date.now())", "order");
  await camera.click(check);
  await camera.cutTo(frame.getByText("Correct: all checks pass.").last());
  await camera.skipUntil(captionWith("no longer works"));
  await camera.hold(4_000);

  const totalMs = camera.frames.reduce((sum, { durationMs }) => sum + durationMs, 0);
  expect(totalMs, "the length of the animation").toBeLessThanOrEqual(longestMs);
  return encodeGif(camera.frames);
}

async function retryWithTimeAsKey(camera: Camera, editor: Locator): Promise<void> {
  await camera.retype(editor, '"payment failed";', "checkout(order, key); // try again");
  await camera.retype(editor, "crypto.randomUUID() }, // a new key", "key }, // the same key");
  await camera.retype(editor, "string)", "string, key = String(Date.now()))");
}
