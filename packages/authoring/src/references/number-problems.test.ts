import { parseLesson, type RecordedClaim } from "@lightcone/mdx";
import type { CellResult } from "@lightcone/cells/runtime";
import { describe, expect, test } from "vitest";
import { numberProblems } from "./number-problems.ts";

const check = { figure: "visible, ms", at: { n: 3 }, allowed: 7, holds: true, checked: "400000 trials" };
const claim: RecordedClaim = {
  id: "wars.visibility",
  sentence: "So long after a write 99.9 % of reads see it.",
  source: { author: "Bailis", title: "PBS", venue: "VLDB", year: 2012 },
  grade: "G3",
  doesNotReproduce: false,
  checks: [
    { ...check, published: 45.5, ours: 51.966 },
    { ...check, published: 0.439, ours: null },
  ],
};

function problemsOf(body: string, results: readonly CellResult[] = []) {
  const text = `---\ntitle: A\nsummary: B\nobjectives: [c]\n---\n${body}\n`;
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return numberProblems(reading.lesson, results, [claim]).map(
    ({ line, column, message }) => `${line}:${column} ${message}`,
  );
}

describe("a number in prose", () => {
  test("without a source is reported at its position", () => {
    expect(problemsOf("It takes\nabout 45 ms.")).toEqual(["7:7 the number 45 has no source"]);
  });

  test("may have a citation, or be in the lesson's code", () => {
    expect(problemsOf('It takes 45 ms <Cite id="x" />.')).toEqual([]);
    expect(problemsOf("It takes 1,000 ms.\n\n```ts cell id=wait\nconst waitMs = 1_000;\n```")).toEqual([]);
  });

  test("may be in the output of a cell, but not in a drawn execution", () => {
    const result = (output: CellResult["outputs"][number]): CellResult => ({
      cell: "a",
      outputs: [output],
      error: null,
      events: 0,
    });
    expect(problemsOf("In 37 runs.", [result({ kind: "value", text: "{ bad: 37 }" })])).toEqual([]);
    const drawn = result({
      kind: "shown",
      caption: null,
      shown: { type: "execution", data: { timeMs: 37 } },
    });
    expect(problemsOf("In 37 runs.", [drawn])).toHaveLength(1);
  });

  test("may be next to another number in the row of a table", () => {
    const shown = { type: "table", data: { columns: ["Nodes", "Rounds"], rows: [[1000, 18]] } } as const;
    const table: CellResult = {
      cell: "a",
      outputs: [{ kind: "shown", caption: null, shown }],
      error: null,
      events: 0,
    };
    expect(problemsOf("1,000 nodes need 18 rounds.", [table])).toEqual([]);
    expect(problemsOf("It has 100018 nodes.", [table])).toHaveLength(1);
  });
});

describe("a number in a claim", () => {
  const claimed = (words: string) => problemsOf(`<Claim id="wars.visibility">${words}</Claim>`);

  test("must be one of its figures, published or computed, rounded to the written digits", () => {
    expect(claimed("After 45.5 ms (ours: 52.0 ms, or 52) of 3 replicas")).toEqual([]);
    expect(claimed("43.9 % at once, 99.9 % later, in 400,000 trials")).toEqual([]);
  });

  test("cannot be another one, even with a citation", () => {
    expect(claimed('After 47 ms <Cite id="x" />')).toEqual([
      "6:35 the claim `wars.visibility` has no figure 47",
    ]);
    expect(claimed("After 45.4 ms")).toHaveLength(1);
  });
});
