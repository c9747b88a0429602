import { expect, test } from "vitest";
import { insertSolution } from "./with-solution.ts";

const play = ["Next", 'Lose "Copy"'];
const written = 'solution: ["Next", "Lose \\"Copy\\""]';

test.each([
  [
    'f({ goal: { text: "Win", solution: ["old"], moves: 2 } });',
    'f({ goal: { text: "Win", NEW, moves: 2 } });',
  ],
  ['f({ goal: { text: "Win", solution } });', 'f({ goal: { text: "Win", NEW } });'],
  ['f({ goal: { text: "Win" } });', 'f({ goal: { text: "Win", NEW } });'],
  ['f({ goal: {\n  text: "Win", // why\n} });', 'f({ goal: {\n  text: "Win", // why\n  NEW,\n} });'],
  ['f({ goal: {\n\ttext: "Win"\n} });', 'f({ goal: {\n\ttext: "Win",\n\tNEW\n} });'],
  [
    "const goal = { text } satisfies Goal;\nf({ goal });",
    "const goal = { text, NEW } satisfies Goal;\nf({ goal });",
  ],
  [
    'f({ goal: { text: "Lose" } }, { "goal": { text: "Win" } });',
    'f({ goal: { text: "Lose" } }, { "goal": { text: "Win", NEW } });',
  ],
])("only the solution changes in %j", (source, expected) => {
  expect(insertSolution(source, "Win", play)).toBe(expected.replace("NEW", written));
});

test("a goal that is only a text becomes an object", () => {
  expect(insertSolution('f({ goal: "Win" });', "Win", play)).toBe(
    `f({ goal: { text: "Win", ${written} } });`,
  );
});

test("values of inputs are written as an author would", () => {
  expect(
    insertSolution('f({ goal: { text: "Win" } });', "Win", [{ set: { skewMs: 80, to: "A" } }]),
  ).toContain('solution: [{ set: { skewMs: 80, to: "A" } }]');
});

test.each([
  "f({ goal });",
  'f({ goal: { text: "Lose" } });',
  'f({ goal: { text: "Win" } }, { goal: { text: "Win" } });',
  'f({ goal: { text: "Win" }',
])("%j has no single place for the solution", (source) => {
  expect(insertSolution(source, "Win", play)).toBeNull();
});
