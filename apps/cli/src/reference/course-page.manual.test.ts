import { readFileSync } from "node:fs";
import { readCourse } from "@lightcone/mdx";
import { jsonSchemas } from "@lightcone/mdx/editor";
import { expect, test } from "vitest";
import { courseExample, coursePage, coursePageFile } from "./course-page.ts";

test("docs/course-json.md describes the current schema", () => {
  const advice = "docs/course-json.md is out of date; run npm run generate";
  expect(readFileSync(coursePageFile, "utf8"), advice).toBe(coursePage());
});

test("the example is valid, and has every top-level key that is meant for authors", () => {
  expect(readCourse(courseExample, "course.json")).toMatchObject({ ok: true });
  const example: object = JSON.parse(courseExample);
  const keys = Object.keys(jsonSchemas()["course"]!.properties!);
  expect(keys.filter((key) => !(key in example))).toEqual(["builtIn"]);
});

test.each([
  "### `labs`\n\nType: list of strings or objects.\n",
  '- `from` (`"lightcone"`, required)',
  "- `exercises` (map from names to numbers, default `{}`)",
  "  - `tries` (integer)",
  "    - `question` (string, required)",
])("a key appears at its depth, with its type and default: %j", (start) => {
  expect(coursePage()).toContain(`\n${start}`);
});
