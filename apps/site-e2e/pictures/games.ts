/** Screenshots of games. */
import { type Cell, type Course, expect } from "../src/course.ts";
import { button } from "../src/notebook/notebook.ts";
import type { Scene } from "../src/scene.ts";
import { applyEdit } from "./editing.ts";
import { closeUp } from "./screenshot.ts";

export async function openGame(course: Course): Promise<Cell> {
  await course.open("lessons/introduction/");
  const cell = course.cell("lose-the-photo");
  await cell.scene.wake();
  return cell;
}

export async function game(course: Course): Promise<Buffer> {
  const { scene } = await openGame(course);
  await loseCopy(scene);
  return closeUp(scene.locator);
}

export async function opponent(course: Course): Promise<Buffer> {
  await course.open("lessons/system-models/");
  const { scene } = course.cell("false-alarm");
  await scene.wake();
  await scene.button(/^Message Ping/).click();
  await scene.item("Delay it").click();
  await expect(scene.caption).toContainText("You win.");
  const cell = course.cell("monitor-rule");
  await applyEdit(cell, { before: "waitMs = 100", after: "waitMs = 1000" });
  await button(cell.locator.locator(".lc-bar"), "Check").click();
  await expect(cell.locator).toContainText("The opponent wins.");
  await expect(cell.locator).toContainText("Your code lost in one move.");
  return closeUp(cell.locator);
}

export async function inspect(course: Course): Promise<Buffer> {
  const { scene } = await openGame(course);
  await loseCopy(scene);
  await scene.inspect();
  await expect(scene.moment).toContainText("deleted the photo");
  await expect(scene.moment).toContainText("in the code");
  return closeUp(scene.locator);
}

async function loseCopy(scene: Scene): Promise<void> {
  await scene.button("Next").click();
  await expect(scene.caption).toContainText("A has the photo");
  await scene.button(/^Message Copy/).click();
  await scene.item("Lose it").click();
  await expect(scene.caption).toContainText("the only copy is on A");
}
