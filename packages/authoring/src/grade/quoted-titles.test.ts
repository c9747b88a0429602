import { expect, test } from "vitest";
import { commentLines } from "./comment-lines.ts";
import { withFeedback } from "./gradebook/comments.ts";
import { inEnglish } from "./wording.ts";

test("a comment quotes only the titles that end in punctuation", () => {
  const tasks = ["Who waits?", "Clocks"].map((title) => ({ title, points: 6 }));
  const mark = { points: 0, student: { points: 0, unjudged: [], best: new Map() } };
  expect(commentLines(mark, { subjects: [{ tasks }], possible: 12 }, inEnglish).slice(1)).toEqual([
    "“Who waits?”: 0 of 6 (no answer).",
    "Clocks: 0 of 6 (no answer).",
  ]);
});

test("a quoted title replaces the line of an earlier release, and keeps a tutor's remark", () => {
  const earlier = withFeedback("", ["0 of 6 points.", "Who waits?: 0 of 6."], 0).html;
  const { html } = withFeedback(
    earlier.replace("of 6.", "of 6. Neat!"),
    ["6 of 6 points.", "“Who waits?”: 6 of 6."],
    100,
  );
  expect(html).toContain(": 6 of 6. Neat!");
  expect(html).not.toContain("0 of 6");
});
