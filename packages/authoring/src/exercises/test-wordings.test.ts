import { hashText } from "@lightcone/cells/exercises";
import { expect, test } from "vitest";
import { wordingsOf } from "./test-wordings.ts";

const first = `judge({
  "twice one is two": () => double(1) === 2 || \`It is \${double(1)}.\`,
});`;
const recorded = wordingsOf(first, undefined);

test("a new test has one wording, and recording it again adds none", () => {
  expect(recorded.wordings).toEqual([hashText(first)]);
  expect(wordingsOf(first, recorded)).toEqual(recorded);
});

test("a changed sentence, with new comments and line breaks, is another wording", () => {
  const reworded = `/** Is it doubled? */
judge({
  "two is what comes out when one is doubled": () =>
    // A sentence that is longer has a line of its own.
    (double(1) === 2 || \`It is not two but \${double(1)}, which is something else.\`),
});`;
  const { code, wordings } = wordingsOf(reworded, recorded);
  expect({ code, wordings }).toEqual({
    code: recorded.code,
    wordings: [hashText(first), hashText(reworded)],
  });
  expect(wordingsOf(first, { code, wordings }).wordings).toEqual([hashText(reworded), hashText(first)]);
});

test.each([
  ["another number", first.replace("=== 2", "=== 3")],
  ["another operator", first.replace("=== 2", "!== 2")],
  ["another name", first.replace("double(1) ===", "triple(1) ===")],
  ["one more check", first.replace("judge({", 'judge({ "one is one": () => true,')],
])("%s makes it another test, which nobody has passed yet", (_, text) => {
  expect(wordingsOf(text, recorded).wordings).toEqual([hashText(text)]);
});
