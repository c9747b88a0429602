import type { LessonIR } from "@lightcone/lessons";
import { expect, test } from "vitest";
import { judgeResults } from "./judge.ts";

test("a chart with a mistake is a problem of its cell", () => {
  const cell = { id: "sawtooth", expectThrows: null, position: { line: 7, column: 1 } };
  const lesson = { file: "lesson.mdx", cells: [cell] } as unknown as LessonIR;
  const problemsOf = (points: unknown) => {
    const shown = { type: "chart", data: { chart: "line", x: "Time", y: "Window", points } };
    const outputs = [{ kind: "shown", caption: null, shown }] as const;
    return judgeResults(lesson, [{ cell: cell.id, outputs, error: null, events: 0 }]);
  };
  expect(problemsOf([[0, 1]])).toEqual([]);
  expect(problemsOf([])).toMatchObject([
    { line: 7, message: "The chart cannot be drawn. It has no points: add at least one pair [x, y]." },
  ]);
});
