/** Faults in the diagram behind Inspect. `scene.spec.ts` adds them in a scene. */
import { type Cell, type Course, expect, test } from "./course.ts";

test.use({ isLight: true });

/** In this run, B has crashed, and A is right to suspect it. */
async function selectEvent(course: Course): Promise<Cell> {
  await course.open();
  const cell = course.cell("slow-or-dead");
  await cell.scene.openTools();
  await cell.scene.event(9).click();
  return cell;
}

test("a reader loses a message in a recorded run, which gives up the assumption that forbids it", async ({
  course,
}) => {
  const cell = await selectEvent(course);
  const { scene } = cell;
  await scene
    .button(/^Lose /)
    .first()
    .click();
  await expect(scene.changes).toContainText(/is lost.*Up to .* both runs are the same/);
  await expect(scene.locator).toContainText("Beyond the model: messages get lost");
  await expect(scene.locator.locator(".lc-faults")).toContainText("is lost");
  await scene.button(/^Compare with/).click();
  await expect(scene.locator.locator(".lc-event.lc-is-gone").first()).toBeAttached();

  // The cell's own sandbox answered this question, and it can still run the cell. The new run has the same edit.
  await cell.run();
  await expect(scene.changes).toContainText("is lost");
});

test("a refusal has the scene's words, and appears beside its button", async ({ course }) => {
  await course.open("lessons/scenes/");
  const cell = course.cell("networks");
  await cell.write(
    'import { simulate, synchronous, systemModel } from "lightcone/simulation"; simulate(relay, { nodes: 3, model: systemModel({ timing: synchronous({ deltaMs: 10 }) }) });',
  );
  await cell.run();
  const { scene } = cell;
  await scene.openTools();
  await scene.event(3).click();
  await scene.locator.getByLabel(/^Delay of News/).fill("500");
  await scene.button(/^Delay News/).click();
  await expect(scene.caption).toContainText("That is not possible.");
  const refusal = scene.locator.locator(".lc-refused");
  await expect(refusal).toHaveText((await scene.caption.textContent())!);
  await expect(refusal).toBeInViewport({ ratio: 0.9 });
});

test("a reader turns a fault into code, and undoes it", async ({ course }) => {
  const { scene, locator } = await selectEvent(course);
  const code = locator.locator(".lc-code");
  await scene
    .button(/^Lose /)
    .first()
    .click();
  await scene.button("Turn into code").click();
  await expect(scene.changes).toHaveCount(0);
  await expect(code).toContainText("drop(");
  await expect(scene.locator.locator(".lc-faults")).toContainText("is lost");
  await expect(scene.locator.locator(".lc-fork-notes")).toBeFocused();

  await scene.button("Undo the code change").click();
  await expect(scene.changes).toContainText("is lost");
  await expect(code).not.toContainText("drop(");
});
