import { describe, expect, test } from "vitest";
import { textElements } from "./element-names.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { barsHint } from "./table-bars.ts";

describe.each(["md", "mdx"])("in a table of a .%s file", (extension) => {
  function hintsFor(cell: string) {
    const text = `---\ntitle: T\nsummary: S\n---\n\n| rule | size |\n| --- | --- |\n| majority | ${cell} |\n`;
    const reading = parseLesson(text, { file: `a.${extension}`, slug: "a", elements: textElements });
    return (reading.ok ? (reading.lesson.warnings ?? []) : reading.problems).map(({ hint }) => hint);
  }

  test.each(["$|Q| > n/2$", "$\\|Q\\| > n/2$", "$P(a|b)$"])(
    "%s gets advice that keeps its meaning",
    (cell) => {
      expect(hintsFor(cell)).toEqual([barsHint]);
    },
  );

  test.each(["$\\lvert Q \\rvert > n/2$", "$\\lVert x \\rVert$", "a \\| b"])("%s is accepted", (cell) => {
    expect(hintsFor(cell)).toEqual([]);
  });
});

test("a formula that breaks the header of a table gets the same advice", () => {
  const text = "---\ntitle: T\nsummary: S\n---\n\n| rule | $|Q|$ |\n| --- | --- |\n| all | n |\n";
  expect(parseLesson(text, { file: "a.mdx", slug: "a", elements: textElements })).toMatchObject({
    problems: [{ hint: barsHint }],
  });
});
