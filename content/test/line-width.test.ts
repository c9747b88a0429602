import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { content, filesIn, lessonFiles } from "./lesson-files.ts";

/** The columns of the editor in a window of 1280 px. The formatter uses the same width for starters. */
const editorWidth = 72;

function filesNamed(name: string) {
  return [...lessonFiles, ...filesIn("labs")]
    .filter((path) => basename(path) === name)
    .map((path) => ({ path, text: readFileSync(join(content, path), "utf8") }));
}

const openCells = filesNamed("lesson.mdx").flatMap(({ path, text }) =>
  [...text.matchAll(/^```ts cell (.*)([\s\S]*?)^```/gm)]
    .filter(([, attributes]) => !attributes.includes("code=folded"))
    .map(([, , code]) => ({ path, text: code })),
);

const solutions = filesNamed("solution.ts").filter(({ path }) => path.startsWith("lessons"));

test.each([
  ["an open cell", openCells],
  ["a starter", filesNamed("start.ts")],
  ["the solution of an exercise", solutions],
])("no line of %s wraps in the editor", (_, sources) => {
  const tooWide = sources.flatMap(({ path, text }) =>
    text
      .split(/\r?\n/)
      .filter((line) => line.length > editorWidth)
      .map((line) => `${path}: ${line}`),
  );
  expect(sources.length).toBeGreaterThan(0);
  expect(tooWide, `Rewrite these lines with at most ${editorWidth} columns`).toEqual([]);
});
