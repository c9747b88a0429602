import { expect, test } from "vitest";
import { addGames, gamesOf, sharedGoal } from "./games.ts";

const sceneWith = (goal) => ({ kind: "shown", shown: { type: "execution", data: { appearance: { goal } } } });

test("a scene can be attacked only if it has a goal that does not decline attacks", () => {
  const page = {};
  const goals = [
    undefined,
    { text: "Finish.", attack: false },
    { text: "Break it.", repair: { cell: "rule" } },
  ];
  addGames(page, "game", goals.map(sceneWith));
  expect(gamesOf(page).known).toEqual([{ cell: "game", picture: 2, repairCell: "rule" }]);
});

test("runs side by side have the solution and the second round of any of them", () => {
  const text = "Break it.";
  const repair = { text: "Repair it.", proof: "why" };
  const goals = [undefined, { text }, { text, solution: ["Cut"] }, { text, repair }];
  expect(sharedGoal(goals)).toEqual({ text, solution: ["Cut"], repair });
});
