import { startOf } from "@lightcone/diagrams/game";
import { stagingOf } from "@lightcone/diagrams/scene";
import { greeting } from "@lightcone/notebook-files/test/greeting";
import { expect, test, vi } from "vitest";
import { insist } from "./insist.ts";

const sceneWith = (appearance) => startOf(stagingOf({ ...greeting, appearance }));
const refused = (assumption) => ({ kind: "refused", assumption });

test.each([
  [
    "a refused cut is tried again with reliable links",
    { cuts: true },
    refused(null),
    [["messages arrive"], []],
  ],
  ["a cut that was discarded meanwhile is not tried again", { cuts: true }, undefined, [["messages arrive"]]],
  ["a crash gives up its assumption, once", {}, refused("nodes stay up"), [[], ["nodes stay up"]]],
  [
    "a scene with a goal gives up nothing",
    { cuts: true, before: sceneWith({ goal: { text: "Break it." } }) },
    refused("messages arrive"),
    [[]],
  ],
])("%s", async (_, attempt, outcome, attempts) => {
  const replace = vi.fn().mockResolvedValue(outcome);
  await insist({ replace, without: [] }, { edits: [], before: sceneWith({}), ...attempt });
  expect(replace.mock.calls.map(([{ without }]) => without)).toEqual(attempts);
});
