import { expect, test } from "vitest";
import { createNotebook } from "./notebook.ts";
import { findUsedEdits } from "./used-edits.ts";

function usedBy(lesson: Record<string, string>, edits: Record<string, string>) {
  const cells = Object.entries(lesson).map(([id, original]) => ({
    id,
    original,
    source: edits[id] ?? original,
  }));
  return findUsedEdits(
    createNotebook(cells),
    new Map(Object.keys(edits).map((id) => [id, lesson[id]!])),
    "figure",
  );
}

/** The figure shows `a`, and the reader replaces 1 by 2. */
test.each([
  [true, "const a = 1;"],
  [true, "const _b = 1; function a() { return _b; }"],
  [true, 'import { f1 as f } from "m"; const a = f();'],
  [true, "let a = 0; a += 1;"],
  [true, "let a = 0; const b = (a = 1);"],
  [true, "const a = []; const b = a; b.push(1); show(a);"],
  [true, "const a = []; const add = (n) => a.push(n); const b = add(1);"],
  [true, "const a = make(); fill(a, 1); show(a);"],
  [true, "const a = make(); a.insert(1);"],
  [true, "const a = make(); a.text().insert(1);"],
  [false, "const a = 0; const b = a + 1;"],
  [false, "type T = 1; const a: T = 0;"],
  [false, "const b = 1; const a = (b) => b;"],
  [false, "const a = 0; show(a, 1); console.log(a, 1); draw(a, 1); // 1"],
  [false, 'import { f } from "m"; const a = f(); const b = f(); b.push(1);'],
])("[USE-1] it is %s that the number is behind `a` in: %s", (isUsed, code) => {
  expect(usedBy({ code, figure: "a;" }, { code: code.replaceAll("1", "2") })).toEqual(isUsed ? ["code"] : []);
});

const lesson = { idea: "const a = 1;", scenery: "const b = a; const c = 3;" };

test.each(["const a = 2;", "const renamed = 1;", "const a = ;"])(
  "[USE-2] `%s` reaches a figure through one name of another cell, but not through the other",
  (idea) => {
    expect(usedBy({ ...lesson, figure: "b;" }, { idea })).toEqual(["idea"]);
    expect(usedBy({ ...lesson, figure: "c;" }, { idea })).toEqual([]);
  },
);

test("[USE-3] edits that belong together are used together", () => {
  const edits = { idea: "const a = 1; const mine = 2;", scenery: "const b = mine; const c = 4;" };
  expect(usedBy({ ...lesson, figure: "c;" }, edits)).toEqual(["idea", "scenery"]);
  const adapted = { idea: "const a = [1];", scenery: "const b = a[0]; const c = 3;" };
  expect(usedBy({ ...lesson, figure: "[a, c];" }, adapted)).toEqual(["idea", "scenery"]);
  expect(usedBy({ ...lesson, figure: "a;" }, adapted)).toEqual(["idea"]);
});
