/** A reader plays a game badly: too fast, too early, too often, and with a broken edit. */
import { expect, test } from "./course.ts";
import type { Scene } from "./scene.ts";
import { readCode } from "./light-editor.ts";

test.use({ isLight: true, reducedMotion: "no-preference" });

/** Clicks within one task, so that no answer and no frame comes between two clicks. */
const pressAtOnce = ({ locator }: Scene, ...texts: string[]) =>
  locator.evaluate((scene, wanted) => {
    const buttons = [...scene.querySelectorAll("button")];
    for (const text of wanted) buttons.find(({ textContent }) => textContent === text)!.click();
  }, texts);

async function skipToEnd(game: Scene): Promise<void> {
  await expect(game.button("Undo")).toBeVisible();
  await pressAtOnce(game, "Next");
  await expect(game.player).toHaveAttribute("aria-busy", "false");
}

test("moves count at any speed, also before the page has its scripts, and only three do @quick", async ({
  course,
  page,
}) => {
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await page.route("**/_next/**/*.js", (route) => arrived.then(() => route.continue()));
  await course.open("lessons/scenes/", "domcontentloaded");
  const game = course.cell("game").scene;
  await game.locator.scrollIntoViewIfNeeded();
  await pressAtOnce(game, "Cut", "Ann writes", "Bob reads");
  arrive();
  await skipToEnd(game);
  await expect(game.caption).toContainText("You win.");

  await pressAtOnce(game, "Undo", "Ann writes", ...Array<string>(80).fill("Bob reads"));
  await expect(game.locator).toContainText("Bob reads: No moves are left.");
  await skipToEnd(game);
  await expect(game.caption).toContainText("A changed state. No moves left. Still open:");
  await expect(game.newValues).toContainText("A: value 2.");

  await pressAtOnce(game, "Undo", "Bob reads", "Start again");
  await expect(game.player).toHaveAttribute("aria-busy", "false");
  await expect(game.caption).toHaveText("Can you get a wrong answer?");
});

test("an edit's exception appears with its line and prints, and the model still binds @quick", async ({
  course,
}) => {
  await course.open("lessons/scenes/");
  const cell = course.cell("game");
  const game = cell.scene;
  await game.wake();
  await game.button("Code").click();
  await cell.button("Edit").click();
  const editor = cell.locator.locator(".lc-light-input");
  const source = (await readCode(editor))
    .replace("reply(id, value)", 'reply(id, console.log("asked") ?? value.size)')
    .replace("model: network(10)", "model: systemModel({ timing: synchronous({ deltaMs: 10 }) })")
    .replace("effects, simulate", "effects, simulate, synchronous, systemModel");
  await editor.fill(source);
  await cell.run();
  await game.wake();
  await pressAtOnce(game, "Cut");
  await expect(game.button("Cut")).toBeDisabled();
  await expect(game.locator).toContainText("Cut: This network delivers every message in time.");

  await pressAtOnce(game, "Bob reads");
  await skipToEnd(game);
  await expect(game.caption).toContainText("The code failed at B. TypeError");
  await expect(game.locator.getByRole("list", { name: "Call stack" })).toContainText(/line 16.*value\.size/);
  await expect(game.locator.getByRole("group", { name: "Printed in the changed run" })).toContainText(
    "B asked",
  );
});
