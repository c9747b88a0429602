import { hashOf } from "@lightcone/notebook/exercises";
import { expect, test } from "vitest";
import { changesSince } from "./receipt-changes.ts";

test("a cell that now imports a module by its public name has not changed", () => {
  const before = 'import { simulate } from "@lightcone/simulation";';
  const cells = [{ id: "setup", hash: hashOf(before) }];
  const changedCells = (source) =>
    changesSince(
      { lesson: "a", exercise: "b", cells, packages: {} },
      { lesson: { slug: "a" }, exercise: { id: "b" } },
      { chain: [{ id: "setup", source }] },
      {},
    ).cells;
  expect(changedCells(before.replace("@", ""))).toEqual([]);
  expect(changedCells(before.replace("simulate", "sweep"))).toEqual(["setup"]);
});

test("a receipt of another release names that release once", () => {
  const sentences = (packages) =>
    changesSince(
      { lesson: "a", exercise: "b", cells: [], packages },
      { lesson: { slug: "a" }, exercise: { id: "b" } },
      { chain: [] },
      { simulation: "1.0.0", checkers: "1.0.0" },
    ).sentences;
  expect(sentences({ simulation: "1.0.0", checkers: "1.0.0" })).toEqual([]);
  expect(sentences({ simulation: "0.1.0", checkers: "0.1.0" })).toEqual([
    "The receipt was made with Lightcone 0.1.0. The version here is 1.0.0.",
  ]);
  expect(sentences({ simulation: "0.1.0", checkers: "1.0.0" })).toEqual([
    "The receipt was made with simulation 0.1.0. The version here is 1.0.0.",
  ]);
});
