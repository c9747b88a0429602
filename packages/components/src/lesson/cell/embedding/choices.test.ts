import { expect, test } from "vitest";
import { repairs } from "../../../../test/examples/repairs.ts";
import { withAnswers } from "../../../session/lesson.ts";
import { listEmbedChoices } from "./choices.ts";

test("a lesson offers each figure and each exercise once, and never by its id", () => {
  const written = repairs.cells.map((cell) => ({ ...cell, title: cell.id === "game" ? "Lost news" : null }));
  const lesson = { ...repairs, cells: withAnswers(written, repairs.exercises) };
  expect(listEmbedChoices(lesson, (number) => `Figure ${number}`)).toEqual([
    { id: "copies", title: "Spread the news" },
    { id: "story", title: "Figure 1" },
    { id: "game", title: "Lost news" },
    { id: "tries", title: "Spread the news" },
    { id: "older", title: "Figure 3" },
  ]);
});
