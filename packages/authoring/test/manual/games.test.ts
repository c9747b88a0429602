import { expect, test } from "vitest";
import { examplesIn, read } from "./examples.ts";

test("the guide to games continues the code of the tutorial", () => {
  const cells = [...read("docs/your-own-course.md").matchAll(/^```ts cell .*\n([^]*?)^```$/gm)];
  const [game] = examplesIn(read("docs/games.md"));
  expect(cells).toHaveLength(3);
  for (const [, source] of cells) {
    // The last two lines show the cell's value, or close the goal that the guide extends.
    expect(game.code).toContain(source.trimEnd().split("\n").slice(0, -2).join("\n"));
  }
});
