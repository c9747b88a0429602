import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseWith } from "../../test/course-with.ts";
import { compileModule } from "../built/compile-module.ts";
import { recordWithLibrary } from "./lesson.ts";

const entry = { slug: "a", path: "a/lesson.mdx" };
const files = {
  "course.json": JSON.stringify({
    title: "T",
    description: "D",
    parts: [{ title: "P", summary: "S", lessons: [entry] }],
  }),
  "a/lesson.mdx": `---\ntitle: A\nsummary: S\nobjectives: [one]\n---\n
\`\`\`ts cell id=sum\n1 + 1;\n\`\`\`\n
<Exercise id="two" title="Two">\n\nWrite two.\n\n</Exercise>\n`,
  "a/exercises/two/start.ts": "const two = 0;",
  "a/exercises/two/solution.ts": "const two = 2;",
  "a/exercises/two/test.ts":
    'import { judge } from "lightcone/checkers/judge";\njudge({ "it is two": () => two > 1 });',
};

test("a preview gets the outputs before the exercises are judged, and no checksum until then", async () => {
  const { folder, open } = courseWith(files);
  const library = compileModule(join(import.meta.dirname, "../../../../content/library.ts"));
  const context = { root: folder, typeCheck: () => [], stallSeconds: 60, locate: () => library };
  const recorded = () =>
    ["sum.json", "exercises/two.json", "checksum.txt"].filter((name) =>
      existsSync(join(folder, "a/recorded", name)),
    );
  const stop = new AbortController();
  const preview = { onWritten: () => stop.abort(new Error("a newer save")), signal: stop.signal };
  await expect(recordWithLibrary({ ...context, course: open() }, entry, "", preview)).rejects.toThrow(
    "a newer save",
  );
  expect(recorded()).toEqual(["sum.json"]);
  expect(await recordWithLibrary({ ...context, course: open() }, entry, "")).toMatchObject({ ok: true });
  expect(recorded()).toEqual(["sum.json", "exercises/two.json", "checksum.txt"]);
});
