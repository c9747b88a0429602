import { expect, test } from "vitest";
import { catalog } from "./catalog.ts";
import { examples } from "./examples.ts";
import { keysByPriority } from "./priority.ts";

test("the order has every message once", () => {
  const all = catalog.flatMap(({ name, english }) => Object.keys(english).map((key) => `${name}.${key}`));
  expect(keysByPriority.toSorted(), "A new area belongs in `areaOrder`").toEqual(all.toSorted());
});

test.each([
  ["a usual step", ["event", "twoDeeds", "deedGot", "deedSent", "messageTo", "quoted"]],
  ["a lost message", ["wasLost", "messageBetween", "quoted"]],
  ["an open game", ["movesLeft", "stillOpen"]],
])("the first 150 messages have all fragments of the caption of %s", (_, keys) => {
  expect(keysByPriority.slice(0, 150)).toEqual(expect.arrayContaining(keys.map((key) => `scene.${key}`)));
});

test("the parts of a sentence are adjacent, and so are a heading and its text", () => {
  const headed = [
    ["game.hintHeading", "game.tryValue", "scene.atStart", "game.firstMove"],
    ["work.yourWork", "work.yourWorkLead", "assignment.whoseWork", "assignment.howToContinue"],
  ];
  for (const parts of [...Object.values(examples), ...headed]) {
    const start = keysByPriority.indexOf(parts[0]);
    expect(keysByPriority.slice(start, start + parts.length)).toEqual(parts);
  }
});

test("a usual lesson comes first, then handing in, and then what many courses lack", () => {
  const usual = [
    "scene.yes",
    "game.firstMove",
    "site.graded",
    "navigation.progress",
    "navigation.continueHere",
  ];
  expect(keysByPriority.slice(0, 150)).toEqual(expect.arrayContaining(usual));
  const lastOfHandingIn = keysByPriority.findLastIndex((key) => /^(?:receipt|assignment)\./.test(key));
  expect(lastOfHandingIn).toBeLessThan(250);
  expect(keysByPriority.slice(lastOfHandingIn)).toEqual(
    expect.arrayContaining(["site.labs", "site.glossary", "drill.check", "question.predict"]),
  );
});
