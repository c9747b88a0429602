import { expect, test } from "vitest";
import { progressIn, progressInPart } from "./outline.ts";

const workOn = (...solved) => ({
  edits: [],
  answers: [],
  progress: solved.map(([lesson, id]) => ({ lesson, id, doneAt: 1 })),
});
const clocks = { slug: "clocks", title: "Clocks", exercises: ["drift", "skew"], former: ["time"] };
const raft = { slug: "raft", title: "Raft", exercises: ["drift"] };
const lab = { slug: "labs/raft", title: "Lab", exercises: ["election"], isLab: true };

test("a reader without saved work has solved nothing", () => {
  expect(progressIn(null, [clocks, raft])).toEqual({ solved: 0, all: 3 });
});

test("an exercise counts once, for its own lesson, and only while it exists", () => {
  const work = workOn(["clocks", "drift"], ["time", "drift"], ["clocks", "removed"]);
  expect(progressIn(work, [clocks, raft])).toEqual({ solved: 1, all: 3 });
  expect(progressIn(workOn(["time", "skew"]), [clocks])).toEqual({ solved: 1, all: 2 });
});

test("a part is complete without its labs", () => {
  const entries = [raft, lab];
  expect(progressInPart(workOn(["raft", "drift"]), entries)).toEqual({ solved: 1, all: 1 });
  expect(progressInPart(workOn(["labs/raft", "election"]), entries)).toEqual({ solved: 0, all: 1 });
});
