import type { LessonIR } from "@lightcone/mdx";
import { ping } from "@lightcone/protocols/ping";
import { asynchronous, executionOf, simulate, systemModel } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { cellTypeProblems, resultProblems } from "./cell-problems.ts";

test("a chart with a mistake is a problem of its cell", () => {
  const cell = { id: "sawtooth", expectThrows: null, position: { line: 7, column: 1 } };
  const lesson = { file: "lesson.mdx", cells: [cell] } as unknown as LessonIR;
  const problemsOf = (points: unknown) => {
    const shown = { type: "chart", data: { chart: "line", x: "Time", y: "Window", points } };
    const outputs = [{ kind: "shown", caption: null, shown }] as const;
    return resultProblems(lesson, [{ cell: cell.id, outputs, error: null, events: 0 }]);
  };
  expect(problemsOf([[0, 1]])).toEqual([]);
  expect(problemsOf([])).toMatchObject([
    { line: 7, message: "The chart cannot be drawn. It has no points: add at least one pair [x, y]." },
  ]);
});

test("a caption without an event is a problem at its own line, even if its text is computed", () => {
  const source = `guided(run, [
    { text: "Found", when },
    { text: "Lost", when },
    { text: ({ node }) => node, when },
  ]);`;
  const cell = { id: "tour", source, expectThrows: null, position: { line: 7, column: 1 } };
  const lesson = { file: "lesson.mdx", cells: [cell] } as unknown as LessonIR;
  const run = simulate(ping(), { nodes: 2, model: systemModel({ timing: asynchronous() }) });
  const captions = [
    { text: "Found", event: 0 },
    { text: "Lost", event: null },
    { text: "", event: null, error: "TypeError: no log" },
  ];
  const shown = { type: "execution", data: executionOf(run.withCaptions(captions)) };
  const outputs = [{ kind: "shown", caption: null, shown }] as const;
  expect(resultProblems(lesson, [{ cell: cell.id, outputs, error: null, events: 0 }])).toMatchObject([
    { file: "lesson.mdx", line: 9, message: 'caption 2 finds no event: "Lost"' },
    { line: 10, message: "caption 3 finds no event", details: ["It threw TypeError: no log"] },
  ]);
});

test("a name that only another cell imports gets the advice to import it again", () => {
  const cellOf = (id, source) => ({ id, source, expectError: null, position: { line: 7, column: 1 } });
  const cells = [
    cellOf("first", 'import {\n  tally,\n} from "course/votes";'),
    cellOf("second", "tally(other);"),
  ];
  const hintFor = (name) => {
    const problem = {
      cell: "second",
      code: "TS2304",
      message: `Cannot find name '${name}'.`,
      line: 1,
      column: 1,
    };
    return cellTypeProblems({ file: "lesson.mdx", cells, exercises: [] }, [problem])[0].hint;
  };
  expect(hintFor("tally")).toBe(
    'Each cell has its own imports. Import `tally` from "course/votes" here too.',
  );
  expect(hintFor("other")).toContain("Correct the code");
});
