import { sharedStory, stagingOf, storyOf } from "@lightcone/diagrams/scene";
import { captionsOf, eager, model } from "@lightcone/diagrams/test/scenes";
import { executionOf, scripted, simulate } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { play } from "./play.ts";

test("the outcome of a change ends a shared story, although another run takes longer", () => {
  const short = simulate(eager, { nodes: 2, model });
  const { staging, story } = play(short, "Crash B");
  const late = scripted([{ client: "Ann", atMs: 900, at: "A", operation: { f: "read" } }]);
  const long = stagingOf(executionOf(simulate(eager, { nodes: 2, model, workload: late })));
  const panels = [
    { name: "Changed", staging, story },
    { name: "Long", staging: long, story: storyOf(long) },
  ];
  const shared = sharedStory(panels, "Two runs.");
  expect(captionsOf(shared).at(-1)).toBe("Changed: The run ends differently. B is down.");
  expect(shared.steps.at(-1).micros).toBe(panels[1].story.steps.at(-1).micros);
});

test.each([
  [4, "B, C and D", "D: value none."],
  [5, "B, C, D and E", "D: value none. And 1 more node."],
  [6, "5 nodes", "D: value none. And 2 more nodes."],
])("the outcome of a change among %i nodes counts those that it does not name", (nodes, names, last) => {
  const writes = scripted([{ client: "Ann", atMs: 5, at: "A", operation: { f: "write", value: 7 } }]);
  const { end } = play(simulate(eager, { nodes, model, workload: writes }), "Cut A off");
  expect(end.words()).toBe(`The run ends differently for ${names}.`);
  expect(end.changes()).toBe(`B: value none. C: value none. ${last}`);
});

test("the outcome of a play counts the changes that it does not name", () => {
  const moves = { write: { client: "Ann", at: "A", operation: { f: "write", value: 7 } } };
  const view = (value, { self }) => ({ role: value && `has ${value} at ${self}` });
  const { captions } = play(simulate(eager, { nodes: 5, model }).drawn({ moves, view }), "write");
  expect(captions.at(-1)).toMatch(/B now has 7 at B\. And 3 more changes\.$/);
});
