import { expect, test } from "vitest";
import { readNotebook } from "../notebook/read.ts";
import { combinationsOf } from "./choices.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const toggle = (name) => `<Toggle name="${name}" label="On" value={true} />`;
const size = '<Choice name="size" label="Size" options={["S", "L"]} value="L" />';
const cell = (source, attributes = "id=shown record=choices") =>
  `\`\`\`ts cell ${attributes}\n${source}\n\`\`\``;
const textOf = (...parts) => ["---\ntitle: A\nsummary: B\n---", ...parts].join("\n\n");
const read = (...parts) => parseLesson(textOf(...parts), { file: "lesson.mdx", slug: "a" });

test("a cell has every combination of the inputs that it depends on, also through other cells", () => {
  const { lesson } = read(
    size,
    toggle("hot"),
    toggle("other"),
    cell("const s = size;", "id=s"),
    cell("[s, hot];"),
  );
  expect(combinationsOf(lesson).map(({ inputs, recording }) => [inputs, recording])).toEqual([
    [{ size: "S", hot: false }, "choices/shown.0-0"],
    [{ size: "S", hot: true }, "choices/shown.0-1"],
    [{ size: "L", hot: false }, "choices/shown.1-0"],
    [{ size: "L", hot: true }, "shown"],
  ]);
});

test("five toggles are within the limit", () => {
  const { lesson } = read(...[..."abcde"].map(toggle), cell("[a, b, c, d, e];"));
  expect(combinationsOf(lesson)).toHaveLength(32);
});

test.each([
  ["it depends on no input", [size, cell("1;")]],
  [
    "the input `n`, which is neither",
    ['<Slider name="n" label="N" min={1} max={2} value={1} />', cell("n;")],
  ],
  ["have 64 combinations, and the limit is 32", [...[..."abcdef"].map(toggle), cell("[a, b, c, d, e, f];")]],
  ["the record `all` is unknown", [size, cell("size;", "id=shown record=all")]],
])("the attribute is refused: %s", (message, parts) => {
  expect(read(...parts).problems).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test("a notebook ignores the attribute", () => {
  const { value } = readNotebook(textOf(size, cell("size;")), "notebook.mdx");
  expect(value.blocks.at(-1)).toMatchObject({ id: "shown" });
  expect(value.blocks.at(-1)).not.toHaveProperty("recordsChoices");
});
