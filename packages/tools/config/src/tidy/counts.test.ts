import { expect, test } from "vitest";
import { countProblems } from "./counts.ts";

const workspace = (readme: string, protocols: string) => [
  { path: "README.md", text: readme },
  { path: "docs/simulation-model.md", text: protocols },
  { path: "content/course.json", text: '{ "parts": [{ "lessons": [{}, {}] }, { "lessons": [{}] }] }' },
  { path: "content/claims.json", text: "[{}, {}]" },
  { path: "content/lessons/a/b/exercises/c/start.ts", text: "" },
  { path: "packages/protocols/src/ping/index.ts", text: "" },
  { path: "packages/protocols/src/ping/other/index.ts", text: "" },
];

test("accepts correct numbers and a complete list", () => {
  const readme = "3 lessons with 1 exercises, 1 protocols and 2 published results";
  expect(countProblems(workspace(readme, "[`ping`](../packages/protocols/src/ping/README.md)"))).toEqual([]);
});

test("reports a wrong number and a missing protocol", () => {
  const readme = "2 lessons with 1 exercises, 1 protocols and 2 published results";
  expect(countProblems(workspace(readme, ""))).toEqual([
    "README.md: the current number is 3 lessons",
    "docs/simulation-model.md: add the protocol ping",
  ]);
});
