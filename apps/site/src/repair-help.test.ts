import { expect, test } from "vitest";
import { repairAssets } from "./repair-help.ts";

const source = (name: string) => ({ file: `repairs/game/${name}`, text: `canary-${name}` });
const repair = {
  game: "game",
  file: "repairs/game/hints.md",
  hints: ["canary-hint"],
  solution: source("solution"),
  explanation: source("explanation"),
  right: [source("right")],
  wrong: [{ ...source("wrong"), feedback: "canary-feedback" }],
};

test("the site has only the hints of a round", () => {
  const opening = { repairs: [repair], exercises: [] };
  const [{ content }] = repairAssets({ opening, parts: [] });
  expect(
    Buffer.from(content)
      .toString()
      .match(/(?<=canary-)\w+/g),
  ).toEqual(["hint"]);
});
