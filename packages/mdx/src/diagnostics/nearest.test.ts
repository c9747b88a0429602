import { expect, test } from "vitest";
import { nearest } from "./nearest.ts";

test.each([
  ["cap-theorem", "cap"],
  ["raft-cleints", "raft-clients"],
  ["gossip", null],
])("the name nearest to %s is %s", (word, meant) => {
  expect(nearest(word, ["capstone", "cap", "raft", "raft-clients"])).toBe(meant);
});
