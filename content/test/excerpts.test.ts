import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { content, lessonFiles } from "./lesson-files.ts";

const root = join(import.meta.dirname, "../..");
const lessons = lessonFiles.filter((path) => path.endsWith("lesson.mdx"));

/** The lines without the indentation that they share. */
function dedent(text) {
  const lines = text.split("\n").map((line) => line.trimEnd());
  const indents = lines.filter((line) => line !== "").map((line) => line.search(/\S/));
  const indent = Math.min(...indents);
  return lines.map((line) => line.slice(indent)).join("\n");
}

/** Whether the lines of the excerpt follow each other in the source, except at lines that say `// ...`. */
function isIn(source, excerpt) {
  const parts = excerpt.split(/^\s*\/\/ \.\.\.\n/m).map((part) => dedent(part.replace(/\n$/, "")));
  const lines = source.split("\n");
  let from = 0;
  return parts.every((part) => {
    const length = part.split("\n").length;
    for (let at = from; at + length <= lines.length; at++) {
      if (dedent(lines.slice(at, at + length).join("\n")) !== part) continue;
      from = at + length;
      return true;
    }
    return false;
  });
}

describe("code that a lesson shows from a source file", () => {
  const shown = lessons.flatMap((lesson) => {
    const text = readFileSync(join(content, lesson), "utf8").replaceAll("\r\n", "\n");
    return [...text.matchAll(/^```ts from=(\S+).*\n([\s\S]*?\n)```$/gm)].map(([, file, excerpt]) => ({
      lesson,
      file,
      excerpt,
    }));
  });

  test.each(shown)("$lesson shows $file as it is", ({ file, excerpt }) => {
    expect(readFileSync(join(root, file), "utf8")).toSatisfy((source) => isIn(source, excerpt));
  });

  test("is found with other indentation and with omissions, and a changed word is noticed", () => {
    const source = "const a = {\n  b: 1,\n  c: 2,\n  d: 3,\n};\n";
    expect(isIn(source, "b: 1,\n// ...\nd: 3,\n")).toBe(true);
    expect(isIn(source, "b: 1,\nd: 3,\n")).toBe(false);
    expect(isIn(source, "d: 3,\n// ...\nb: 1,\n")).toBe(false);
    expect(isIn(source, "b: 2,\n")).toBe(false);
  });
});
