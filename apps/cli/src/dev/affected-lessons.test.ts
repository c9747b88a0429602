import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { openCourse } from "@lightcone/mdx/load";
import { expect, onTestFinished, test } from "vitest";
import { isAffected } from "./affected-lessons.ts";

const head = "---\ntitle: A\nsummary: S\n---\n\n";
const importing = (path: string) => `import Part from "${path}";\n\n<Part />\n`;
const lessons = [
  { slug: "a", path: "a/lesson.mdx" },
  { slug: "b", path: "b/lesson.mdx" },
];
const files = {
  "course.json": JSON.stringify({
    title: "T",
    description: "D",
    parts: [{ title: "P", summary: "S", lessons }],
  }),
  "a/lesson.mdx": head + importing("../shared/outer.mdx"),
  "b/lesson.mdx": `${head}Text.`,
  "shared/outer.mdx": importing("./inner.md"),
  "shared/inner.md": "Nodes crash.",
};

test.each([
  ["shared/outer.mdx", [true, false]],
  ["shared/inner.md", [true, false]],
  ["shared/unused.md", [false, false]],
  ["b/exercises/add/test.ts", [false, true]],
])("a change of %s affects only the lessons that use the file", async (changed, expected) => {
  const folder = await mkdtemp(join(tmpdir(), "affected-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  const reader = openCourse(folder);
  expect(await Promise.all(lessons.map((entry) => isAffected(reader, entry, [changed])))).toEqual(expected);
});
