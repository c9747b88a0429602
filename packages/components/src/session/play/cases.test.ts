import { expect, test } from "vitest";
import { courier } from "../../../test/examples/games.ts";
import { openPlay } from "../../../test/open-play.ts";
import { isPlayedByOpponent, sceneOf } from "./scene.ts";

async function attacked(copies, game = "checked") {
  const page = await openPlay(game);
  page.session.edit("courier", courier(copies));
  await page.settle();
  void page.player.search("attack");
  await page.settle();
  return page;
}

test("an attack that wins only in a case is shown in that case, until the reader starts again", async () => {
  const page = await attacked(2);
  expect([page.verdict(), page.mark()]).toEqual(["The opponent wins.", null]);
  expect(sceneOf(page.play()).story.steps.at(-1).words()).toBe("On another day: B never hears it.");
  page.player.press({ kind: "reset" });
  await page.settle();
  expect([page.play().part, isPlayedByOpponent(page.play())]).toEqual([null, false]);
});

test("a repair that keeps the checks in every case earns the mark, without a duty or a solution", async () =>
  expect((await attacked(3)).mark()).toBe("Repaired"));

test("with checks, only the round's own cell may change, even if another one is not folded", async () => {
  const page = await attacked(3, "checkedInPlace");
  expect(page.play().result.verdict.text).toContain("edited the rules of the game in “courier”");
  expect(page.mark()).toBeNull();
});
