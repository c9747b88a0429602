/** The animation of the README: a reader wins the game of the introduction, repairs the code, and loses to the opponent. */
import type { Cell, Course } from "../src/course.ts";
import { Camera } from "./camera.ts";
import { hastyRepair, openGame } from "./games.ts";
import { encodeGif } from "./gif.ts";

export async function animation(course: Course): Promise<Buffer> {
  await course.page.setViewportSize({ width: 800, height: 850 });
  const cell = await openGame(course);
  await course.page.addStyleTag({
    content: "#cell-lose-the-photo ~ *, p:has(~ #cell-lose-the-photo) { opacity: 0 }",
  });

  const camera = await Camera.start(cell.locator);
  await win(camera, cell);
  await repairBadly(camera, cell);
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

async function repairBadly(camera: Camera, cell: Cell): Promise<void> {
  const editor = cell.locator.locator(".lc-light-input");
  await camera.click(cell.button("Edit"));
  await camera.rollUntil(editor);
  await camera.retype(editor, hastyRepair.before, hastyRepair.after);
  await camera.click(cell.locator.locator(".lc-bar").getByRole("button", { name: "Attack my code" }));
  await camera.rollUntil(cell.scene.caption.filter({ hasText: "The opponent wins" }));
  await camera.hold(5_000);
}
