import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

/** The cell that shows the input `n`, in a lesson with these parts: `n` for the input, or the source of a cell. */
function cellOf(...parts: readonly string[]): string | undefined {
  const body = parts.map((part, place) =>
    part === "n"
      ? '<Slider name="n" label="Nodes" min={1} max={9} value={5} />\n'
      : `\`\`\`ts cell id=c${place}\n${part}\n\`\`\`\n`,
  );
  const text = ["---", "title: A", "summary: B", "objectives: [c]", "---", ...body].join("\n");
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson.inputs[0]!.cell;
}

test.each<[what: string, cell: string | undefined, parts: readonly string[]]>([
  ["the next cell that reads it", "c2", ["n", "1;", "n;", "n;"]],
  ["a cell that reads it through another cell", "c3", ["n", "const m = n;", "2;", "m;"]],
  ["a cell that ends with a loop", "c1", ["n", "for (const i of [n]) {\n  show(i);\n}", "n;"]],
  ["the last cell before it, if no later one reads it", "c1", ["n;", "n;", "n", "3;"]],
  ["none, if no output depends on it", undefined, ["n", "const m = n;", "3;"]],
])("an input is shown in %s", (_, cell, parts) => {
  expect(cellOf(...parts)).toBe(cell);
});
