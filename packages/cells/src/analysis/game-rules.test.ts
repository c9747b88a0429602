import { expect, test } from "vitest";
import { findRuleEdit } from "./game-rules.ts";

const original = `const copies = 1;
const duty = { text: "Answer.", atEnd: (end) => end.ok };
run(copies).drawn({ opening: "Hello.", moves: { Cut: cut }, goal: { text: "Win.", moves: 2, duty } });`;

test.each([
  ["copies = 1", "copies = 3n", "game", false],
  ["copies = 1", "copies = 3", undefined, false],
  ["Hello.", "Hi.", "game", false],
  ['"Win.", moves: 2, duty', "'Win.', /* two */\n moves: (2), duty,", "other", false],
  ["copies = 1", "copies = ", "game", false],
  ["copies = 1", "copies = 3", "other", true],
  ["moves: 2", "moves: 1", "game", true],
  ["end.ok", "true", undefined, true],
  ["Cut: cut", "", "game", true],
  ["duty } })", "duty } }).drawn({ goal: easy })", "game", true],
])("replacing %j by %j, if the round's cell is %s, changes the rules: %s", (before, after, cell, changes) => {
  const edit = { id: "game", original, source: original.replace(before, after) };
  expect(findRuleEdit([edit], cell)).toBe(changes ? edit : undefined);
});

test.each([
  ["run(2).drawn(games.hard);", false],
  ["run(1).drawn(games.easy);", true],
  ["run(1).drawn({ ...games.hard, check: () => ok });", true],
])("%j draws another game: %s", (source, changes) => {
  const edit = { id: "game", original: "run(1).drawn(games.hard);", source };
  expect(findRuleEdit([edit], "game")).toBe(changes ? edit : undefined);
});
