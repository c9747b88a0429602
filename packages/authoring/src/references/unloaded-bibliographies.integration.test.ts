import { expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { courseWith, type Files } from "../../test/course-with.ts";

const lessons = [{ slug: "a", path: "lessons/a/lesson.mdx" }];
const table = { title: "T", description: "D", parts: [{ title: "P", summary: "S", lessons }] };
const entry = "@book{gray78, title = {Notes}}\n";

async function check(files: Files, text = "Text.") {
  const { folder } = courseWith({
    "content/course.json": JSON.stringify(table),
    "content/lessons/a/lesson.mdx": `---\ntitle: T\nsummary: S\n---\n\n${text}\n`,
    ...files,
  });
  const { status, printed } = await courseIn(folder, ["check"]);
  return { status, printed: printed.join("\n") };
}

test("every bibliography that nothing loads has a warning", async () => {
  const paths = ["_bibliography/all.bib", "lessons/a/bibliography.bib", "references.bib", "zotero.csl.json"];
  const { status, printed } = await check(
    Object.fromEntries(paths.map((path) => [`content/${path}`, entry])),
  );
  expect(printed.match(/[^\s:]+(?=:1:1 .*does not load this bibliography)/g)).toEqual(
    paths.map((path) => expect.stringContaining(path)),
  );
  expect(printed).toContain("beside course.json, as bibliography.bib");
  expect(status).toBe(0);
});

test("the bibliography of the course and a handout have none", async () => {
  const files = { "content/bibliography.bib": entry, "content/lessons/a/reading.bib": entry };
  const { status, printed } = await check(files, "See [@gray78], and [the list](reading.bib).");
  expect(printed).not.toContain("bibliography");
  expect(status).toBe(0);
});
