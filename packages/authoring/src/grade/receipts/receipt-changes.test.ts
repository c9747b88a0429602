import { hashText } from "@lightcone/cells/exercises";
import { expect, test } from "vitest";
import { thisRelease } from "../../compare/release.ts";
import { changesSince } from "./receipt-changes.ts";

test("a cell that now imports a module by its public name has not changed", () => {
  const before = 'import { simulate } from "@lightcone/simulation";';
  const cells = [{ id: "setup", hash: hashText(before) }];
  const changedCells = (source) =>
    changesSince(
      { lesson: "a", exercise: "b", cells, packages: {} },
      { lesson: { slug: "a" }, exercise: { id: "b" } },
      { chain: [{ id: "setup", source }] },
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
    ).sentences;
  const sentence = `The receipt was made with Lightcone 0.1.0. The version here is ${thisRelease}.`;
  expect(sentences({ lightcone: thisRelease })).toEqual([]);
  expect(sentences({})).toEqual([]);
  expect(sentences({ lightcone: "0.1.0" })).toEqual([sentence]);
  expect(sentences({ "@lightcone/simulation": "0.1.0", "@lightcone/checkers": "0.1.0" })).toEqual([sentence]);
});
