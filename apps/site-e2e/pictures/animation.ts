/** The animation of the README: a reader breaks the checkout of the lesson `fallacies`, and repairs it. */
import { type Cell, type Course, expect } from "../src/course.ts";
import { Camera } from "./camera.ts";
import { encodeGif } from "./gif.ts";

/** The narrowest window in which the page shows code beside its scene. */
const viewport = { width: 1200, height: 680 };
const longestMs = 20_000;

export async function animation(course: Course): Promise<Buffer> {
  const { page } = course;
  await page.setViewportSize(viewport);
  await course.open("lessons/fallacies/");
  const game = course.resultOf("no-receipt");
  const checkout = course.cell("checkout");
  await game.scene.wake();
  await checkout.edit();
  const frame = page.locator("[data-beside]");
  await expect(frame.locator(".lc-scene-caption")).toBeVisible();

  const camera = await Camera.start(frame);
  await attack(camera, game);
  await repair(camera, checkout);
  await watchReplay(camera, game);

  const totalMs = camera.frames.reduce((sum, { durationMs }) => sum + durationMs, 0);
  expect(totalMs, "the length of the animation").toBeLessThanOrEqual(longestMs);
  return encodeGif(camera.frames);
}

const captionOf = ({ scene }: Cell, hasText: string) => scene.caption.filter({ hasText });

async function attack(camera: Camera, game: Cell): Promise<void> {
  const { scene } = game;
  await camera.hold(2_400);
  for (const caption of ["Ann sends", "The shop sends", "The bank takes $20"]) {
    await scene.button("Next").click();
    await camera.skipUntil(captionOf(game, caption));
  }
  await camera.hold(2_000);

  await camera.click(scene.button(/^Message receipt .* to shop/));
  await camera.hold(500);
  await camera.click(scene.item("Lose it"));
  await camera.rollUntil(captionOf(game, "was lost"));
  await camera.hold(800);
  await camera.skipUntil(captionOf(game, "You win."));
  await camera.hold(2_400);
}

async function repair(camera: Camera, checkout: Cell): Promise<void> {
  const editor = checkout.locator.locator(".lc-light-input");
  await editor.focus();
  await camera.retype(editor, "crypto.randomUUID() }, // a new key", "order }, // the same key");
  await camera.retype(editor, '"payment failed";', "checkout(order); // try again");
  await camera.click(checkout.button("Check"));
}

async function watchReplay(camera: Camera, game: Cell): Promise<void> {
  await camera.skipUntil(game.locator.getByText("Your repair held."));
  await camera.skipUntil(captionOf(game, "was lost"));
  await camera.hold(1_500);
  await camera.rollUntil(captionOf(game, "The bank has seen this key"));
  await camera.hold(1_800);
  await camera.skipUntil(captionOf(game, "Your attack no longer works."));
  await camera.hold(3_000);
}
