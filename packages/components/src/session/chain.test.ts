import * as notebook from "@lightcone/cells";
import { expect, test } from "vitest";
import { cells } from "../../test/examples/lesson.ts";
import { ancestorsIn, chainFor } from "./chain.ts";

test("a chain has the cells that a cell depends on, its own source last", () => {
  expect(chainFor(notebook, cells, "sum")).toMatchObject({
    cells: [{ id: "numbers" }, { id: "sum", source: "a + 1;" }],
  });
  expect(chainFor(notebook, cells, "alone")).toMatchObject({ cells: [{ id: "alone" }] });
});

test("a syntax error prevents the runs of dependent cells, and its place is reported", () => {
  const broken = [{ id: "numbers", source: "const a = 1;\nconst b = ;" }, ...cells.slice(1)];
  expect(chainFor(notebook, broken, "numbers")).toMatchObject({
    error: { kind: "syntax", cell: "numbers", line: 2 },
  });
  expect(chainFor(notebook, broken, "alone")).toMatchObject({ cells: [{ id: "alone" }] });
});

test("an error about a name with two definitions names the other cell", () => {
  const twice = [...cells, { id: "again", source: "const a = 2;" }];
  const chain = chainFor(notebook, twice, "again");
  expect(chain).toMatchObject({ error: { kind: "name", cell: "again", line: 1, column: 7 } });
  expect(chain).toHaveProperty("error.message", expect.stringContaining('"numbers"'));
});

test("finds the ancestors of all cells", () => {
  expect(ancestorsIn(notebook, cells)).toEqual({ numbers: [], sum: ["numbers"], alone: [] });
});
