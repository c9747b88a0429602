import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith } from "../../test/course-with.ts";

const lessons = [{ slug: "a", path: "a/lesson.mdx" }];
const table = { title: "T", description: "D", parts: [{ title: "P", summary: "S", lessons }] };

async function checked(notes: string, after = "") {
  const { folder } = courseWith({
    "content/course.json": JSON.stringify(table),
    "content/a/lesson.mdx": `---\ntitle: T\nsummary: S\n---\n\n## Drift\n\n<div data-slide="notes">\n\n${notes}\n\n</div>\n\n${after}\n`,
  });
  const { status, printed } = await courseIn(folder, ["check", "--lessons"]);
  return { status, printed: printed.join("\n") };
}

test.each(['<Cite id="nobody" />', "$\\nothing{x}$", "[Next](/lessons/gone/)", "[Above](#gone)"])(
  "the check finds %s in private notes",
  async (notes) =>
    expect((await checked(notes)).printed).toMatch(/a\/lesson\.mdx:10:\d+ .*(nobody|nothing|gone)/),
);

test("sound notes pass, and a warning about other text appears once", async () => {
  const { status, printed } = await checked(
    "See [above](#drift): $x^2$.",
    '<div className="notes">Omitted</div>',
  );
  expect(status).toBe(0);
  expect(printed.match(/lesson\.mdx:\d+/g)).toEqual(["lesson.mdx:14"]);
});
