import { translatedName } from "@lightcone/diagrams/game";
import { arrowLabel } from "@lightcone/diagrams/scene";
import { defineProtocol, effects, simulate, steady } from "@lightcone/simulation";
import { messageMenu } from "../src/rules.ts";
import { expect, test } from "vitest";
import { play } from "./play.ts";

const { send } = effects();

const asking = defineProtocol({
  name: "asking",
  init: ({ self }) => (self === "A" ? [0, send("B", { type: "Ask" })] : [0]),
  onMessage: { Ask: (count) => [count + 1] },
  view: (count) => ({ count }),
});

const gameWith = (label: string) =>
  simulate(asking, { nodes: 2, model: steady({ latencyMs: 10, loss: 0 }) }).drawn({
    label: () => label,
    goal: { text: "Try.", moves: 1, atEnd: () => false },
  });

test.each([
  ["GET /b%C3%BCcher", "GET /b%C3%BCcher", "GET /bücher"],
  [`GET ${encodeURI("/библиотека")}`, "GET /%D0%B1%D0%B8%D0%B1%D0%BB%D0%B8%D0%…", "GET /библиотека"],
  ["תודה רבה!", "תודה רבה!", "\u2067תודה רבה!\u2069"],
])("a saved play names “%s” as before, while the scene shows it readably", (label, stored, shown) => {
  const name = `Lose “${stored}” from A to B`;
  const { position, staging, story } = play(gameWith(label));
  expect(messageMenu(position, story.steps[0], 0)[0].name).toBe(name);
  expect(arrowLabel(staging, 0)).toBe(shown);
  expect(translatedName(staging, name)).toBe(`Lose “${shown}” from A to B`);
  expect(play(gameWith(label), name).captions.join(" ")).toContain(`“${shown}” from A to B`);
});
