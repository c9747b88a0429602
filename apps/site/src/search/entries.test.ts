import { expect, test } from "vitest";
import { entriesOf } from "./entries.ts";
import { createSearch } from "./search-entries.ts";

const search = createSearch(
  entriesOf({
    parts: [],
    labs: [],
    data: { definitions: new Map(), claims: new Map(), works: new Map() },
    syllabus: {
      weeks: ["Time", "Order"].map((title) => ({
        title,
        problems: Array(4).fill({ question: "Is 1 of 2 a problem?", notes: "Secret" }),
      })),
    },
    assignments: [{ id: "one", title: "Problem set 1", deadline: "2026-12-01 12:00" }],
  }),
);

test.each(["homework", "homew", "deadline", "submit", "when is the homework due?"])(
  "%j finds an assignment with its deadline",
  (question) => {
    expect(search(question).map(({ entry }) => [entry.title, entry.within])).toContainEqual([
      "Problem set 1",
      "Due December 1, 2026 at 12:00",
    ]);
  },
);

test.each([
  ["Problem 1.2", "problem-1-2"],
  ["problem 2.1", "problem-2-1"],
  ["problem 2.2", "problem-2-2"],
  ["2.4", "problem-2-4"],
  ["what is problem 1.4?", "problem-1-4"],
  ["week 2", "week-2"],
])("%j finds its place in the syllabus", (question, anchor) => {
  expect(search(question)[0].entry.url).toBe(`/syllabus/#${anchor}`);
});

test("the answer notes of a problem are not found", () => {
  expect(search("secret")).toEqual([]);
});
