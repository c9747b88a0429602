/** Programs that were written for earlier releases. */
import { expect, test } from "vitest";
import { highlight } from "../compile.ts";
import { parseLesson } from "../index.ts";
import { loadWhole, openCourse } from "../load.ts";

const head = "---\ntitle: Rings\nsummary: A ring.\nobjectives: [Draw a ring.]\n---\n\n";

test.each([
  ["lesson.mdx", head, 7],
  ["note.md", "# Rings\n\n", 3],
])("%s lists the pictures in its own folder", (file, start, line) => {
  const text = `${start}![A ring](./my%20ring.png) [a link](a.pdf) ![Logo](/logo.png) ![Shared](../b.png)`;
  const { lesson } = parseLesson(text, { file, slug: "a" });
  expect(lesson.pictures).toEqual([{ path: "my ring.png", position: { line, column: 1 } }]);
});

test("a course opens from an object without `locate`, whose files are not on the disk", async () => {
  const lessons = [{ slug: "rings", path: "rings/lesson.mdx" }];
  const files = {
    "course.json": JSON.stringify({
      title: "T",
      description: "D",
      parts: [{ title: "P", summary: "S", lessons }],
    }),
    "rings/lesson.mdx": `${head}![A ring](ring.png)`,
    "rings/ring.png": "pixels",
  };
  class InMemory {
    path = "no-such-folder";
    files = new Map(Object.entries(files));
    nameOf(path) {
      return path;
    }
    pathOf(name) {
      return `${this.path}/${name}`;
    }
    async read(path) {
      return this.files.has(path) ? Buffer.from(this.files.get(path)) : null;
    }
    async hasFile(path) {
      return this.files.has(path);
    }
    async list(path) {
      return [...this.files.keys()].filter((file) => path === "" || file.startsWith(`${path}/`));
    }
  }
  expect(await loadWhole(openCourse(new InMemory()))).toMatchObject({
    ok: true,
    value: { texts: [{ published: [{ path: "rings/ring.png" }] }] },
  });
});

test("highlight gives the code of a cell as HTML, with its imports folded", async () => {
  const html = await highlight('import "a";\n\nif (a)\n  "<b>";');
  expect(html.replace(/<[^>]*>/g, "")).toBe('Importsimport "a";\n\nif (a)\n  "&#x3C;b>";');
  expect(html).toContain(
    '</details><pre style="--lines:2" class="shiki shiki-themes lightcone-light lightcone-dark" tabindex="-1"><code>',
  );
  expect(html).toMatch(
    /<span class="line" style="--indent:2"><span style="--shiki-light:#\w+;--shiki-dark:#\w+">/,
  );
});
