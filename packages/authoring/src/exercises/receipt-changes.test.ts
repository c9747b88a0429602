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
