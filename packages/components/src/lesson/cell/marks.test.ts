import { toTestId } from "@lightcone/cells/exercises";
import { expect, test } from "vitest";
import { inlineText } from "../../ui/editor.ts";
import { cells, failure, resultOf } from "@lightcone/session/test/examples/lesson";
import { initialState, type LessonState } from "@lightcone/session/lesson-state";
import { reduce } from "@lightcone/session/reduce";
import type { CellResult } from "@lightcone/session/result";
import { marksOf } from "./marks.ts";

const chain = cells.slice(0, 2).map(({ id, source }) => ({ id, source }));
const ran = (state: LessonState, cell: string, result: CellResult) =>
  reduce(state, { type: "ended", cell, result, chain: cell === "numbers" ? chain.slice(0, 1) : chain });
const lines = (state: LessonState, id: string) => marksOf(state, id).map(({ line }) => line);

test("a failed run marks the line that failed, even in another cell than the one that ran", () => {
  const own = ran(initialState(cells), "sum", failure("sum"));
  expect([lines(own, "sum"), lines(own, "numbers")]).toEqual([[3], []]);
  const ancestor = ran(initialState(cells), "sum", failure("numbers", { cell: "numbers", line: 1 }));
  expect([lines(ancestor, "sum"), lines(ancestor, "numbers")]).toEqual([[], [1]]);
  expect(lines(ran(ancestor, "numbers", failure("numbers", { line: 1 })), "numbers"), "once").toEqual([1]);
});

test("an edit of the marked cell clears the mark; an edit of another one does not", () => {
  const failed = ran(initialState(cells), "sum", failure("numbers", { cell: "numbers", line: 1 }));
  const edited = (cell: string) => reduce(failed, { type: "edited", cell, source: "1;" });
  expect(lines(edited("numbers"), "numbers")).toEqual([]);
  expect(lines(edited("sum"), "numbers")).toEqual([1]);
});

test("a successful run marks nothing, nor does a failure without a line", () => {
  expect(lines(ran(initialState(cells), "sum", resultOf("sum")), "sum")).toEqual([]);
  expect(lines(ran(initialState(cells), "sum", failure("sum", { line: null })), "sum")).toEqual([]);
});

test("the mark shows the first line of the message, shortened", () => {
  const mark = { line: 1, column: 1, message: `${"x".repeat(200)}\nmore` };
  expect(inlineText(mark)).toBe(`${"x".repeat(139)}…`);
});

test("the mark shows only the first sentence, without backticks", () => {
  const message = "fetch returns a promise, which has no `ok`. Write `await fetch(…)`.";
  expect(inlineText({ line: 1, column: 1, message })).toBe("fetch returns a promise, which has no ok.");
});

test("a failed check marks the lines of the answer that made its calls, until the answer changes", () => {
  const findings = [{ passes: false, lines: [{ line: 2, request: "POST /charges", count: 3 }] }];
  const outputs = [{ kind: "shown", shown: { type: "judgment", data: { findings } } }];
  const checked = reduce(initialState(cells), {
    type: "ended",
    cell: "sum",
    result: { ...resultOf("sum"), outputs },
    chain: [chain[0], { id: toTestId("numbers"), source: "" }],
  });
  expect(marksOf(checked, "numbers")).toMatchObject([
    { line: 2, message: "3 × POST /charges", isCall: true },
  ]);
  expect(lines(checked, "sum")).toEqual([]);
  expect(lines(reduce(checked, { type: "edited", cell: "numbers", source: "1;" }), "numbers")).toEqual([]);
});
