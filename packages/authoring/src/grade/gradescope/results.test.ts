import { expect, test } from "vitest";
import { resultsOf } from "./results.ts";

const subject = { exercise: { finalTest: { text: "" } }, tasks: [{ name: "a", title: "A", points: 4 }] };
const result = (passes: boolean) => ({ passes, findings: [{ id: "it", check: "it works", passes }] });

test.each([
  [true, { status: "passed", score: 4 }],
  [false, { status: "failed", score: 2 }],
])(
  "the points and the hidden checks (passed: %s) appear only when the grades are published",
  (passesHidden, hidden) => {
    const counted = [result(true), result(passesHidden)];
    const failed = [result(false), result(false)];
    const judged = { subject, results: counted, counted, starter: { results: failed, counted: failed } };
    const { tests } = resultsOf(new Map([[subject, judged]]), []);
    expect(tests).toMatchObject([
      { status: "passed", visibility: "visible" },
      { ...hidden, visibility: "after_published" },
    ]);
    expect(tests[0]).not.toHaveProperty("score");
  },
);
