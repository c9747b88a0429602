import { expect, test } from "vitest";
import { endOfDraw, hasLoadedDraw, loadedSeeds } from "./loaded-dice.ts";

const endsOf = (choiceSeed, draws) =>
  Array.from({ length: draws }, (_, draw) => endOfDraw(choiceSeed, draw)?.[0] ?? "-").join("");

test.each([
  [0, []],
  [1, ["l", "h"]],
  [6, ["llll--", "hhhh--", "----ll", "----hh", "lhlh--", "hlhl--"]],
])("a run with %i draws gets these ends", (draws, expected) =>
  expect(loadedSeeds(draws).map((seed) => endsOf(seed, draws))).toEqual(expected),
);

test("a long run gets eight seeds, two of which load its last draws", () => {
  const ends = loadedSeeds(1_000).map((seed) => endsOf(seed, 1_000));
  expect(ends).toHaveLength(8);
  expect(ends.filter((one) => !one.endsWith("-"))).toHaveLength(2);
});

test("an integer loads nothing, and a shorter play may end before its loaded draws", () => {
  expect([0, 1, -1, 2 ** 53 - 1].map((seed) => endsOf(seed, 4))).toEqual(Array(4).fill("----"));
  expect([4, 5].map((draws) => hasLoadedDraw(4.5, draws))).toEqual([false, true]);
});
