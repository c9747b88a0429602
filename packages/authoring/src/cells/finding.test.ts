import { expect, test } from "vitest";
import { placed } from "./finding.ts";

test("a finding is placed at its option, and not in a comment or a string that mentions it", () => {
  const source = `// First, checks: "paid"
const text = "So, checks: none";
run.drawn({ checks: [ // "paid" is last
  "paid"] });`;
  const cell = { id: "scene", source, position: { line: 1, column: 1 } };
  const lineOf = (...at: [string, string?]) =>
    placed({ file: "lesson.mdx" } as never, [cell as never], { at, message: "", hint: "" }).line;
  expect([lineOf("checks"), lineOf("checks", "paid")]).toEqual([3, 4]);
});
