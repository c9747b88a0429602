/** The animation of the README: a reader wins the game of the introduction, and the exercise breaks a hasty repair. */
import type { Cell, Course } from "../src/course.ts";
import { Camera } from "./camera.ts";
import { hastyRepair, openGame } from "./games.ts";
import { encodeGif } from "./gif.ts";

export async function animation(course: Course): Promise<Buffer> {
  await course.page.setViewportSize({ width: 800, height: 850 });
  const cell = await openGame(course);
  await course.page.addStyleTag({
    content:
      "#cell-lose-the-photo ~ :not(#exercise-keep-the-photo), p:has(~ #cell-lose-the-photo) { opacity: 0 }",
  });

  const camera = await Camera.start(cell.locator);
  await win(camera, cell);
  await camera.click(cell.locator.getByRole("link", { name: "Go to the exercise" }));
  await repairBadly(camera, course);
  return encodeGif(camera.frames);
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

async function repairBadly(camera: Camera, course: Course): Promise<void> {
  const card = course.page.locator("#exercise-keep-the-photo");
  const cell = course.cell("keep-the-photo");
  const editor = cell.locator.locator(".lc-light-input");
  await camera.turnTo(card);
  await camera.hold(1_500);
  await camera.click(cell.button("Edit"));
  await camera.rollUntil(editor);
  await camera.retype(editor, hastyRepair.before, hastyRepair.after);
  await camera.click(card.getByRole("button", { name: "Check", exact: true }));
  await camera.rollUntil(card.locator(".lc-scene").first());
  await camera.hold(5_000);
}
