import { expect, test } from "vitest";
import { readingMinutes } from "./reading-time.ts";
import { parseTree } from "./tree.ts";

test.each(["term ", "任期"])("690 times %j take three minutes", (word) => {
  expect(readingMinutes(parseTree(word.repeat(690), "lesson.mdx").tree)).toBe(3);
});
