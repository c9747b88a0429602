import { expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseCache } from "../course/course-cache.ts";
import { courseWith, installed } from "../../test/course-with.ts";

const { main } = built;

test("check notices a changed package or module, although it remembers results", async () => {
  const parts = [{ title: "P", summary: "S", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const cell = '```ts cell id=size\nimport { size } from "course/ring";\nsize * 2;\n```';
  const { folder, write } = courseWith({
    "course.json": JSON.stringify({ title: "T", description: "D", parts }),
    "a/lesson.mdx": `---\ntitle: A\nsummary: S\nobjectives: [one]\n---\n\n${cell}\n\n<Takeaways>\n\n- One.\n\n</Takeaways>\n`,
    "modules/ring.ts": 'export { size } from "sizes";',
    ...installed("sizes", { "index.js": "exports.size = 3;" }),
  });
  const run = async (command: string) => {
    let printed = "";
    const print = (text: string) => void (printed += text);
    const cache = courseCache(folder, "1.2.3");
    await main([command], {
      cwd: folder,
      print,
      cache,
      stallSeconds: 60,
    });
    return printed;
  };
  await run("record");
  expect(await run("check")).toBe("✓ a  1 cell, 0 events\n");
  write({ "node_modules/sizes/index.js": "exports.size = 4;" });
  expect(await run("check")).toMatch(/"6"[^]*"8"/);
  write({
    "modules/ring.ts": "export const size = new Date().getDay();",
    "modules/all.ts": 'export * from "./ring.ts";',
  });
  expect(await run("check")).toContain(
    "✗ modules  1 problem\n\nmodules/ring.ts:1:1  this module fails while it loads: ReferenceError: There is no Date here",
  );
});
