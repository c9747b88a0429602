import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseWith } from "../../test/course-with.ts";

const file = "a/drills/quorums.ts";
const head = "---\ntitle: A\nsummary: A lesson.\nobjectives: [practice]\n---\n\nSome text.\n";

/** A course with the drill that `new` writes, which is also the example of the manual. */
async function started() {
  const parts = [{ title: "Part", summary: "A part.", lessons: [{ slug: "a", path: "a/lesson.mdx" }] }];
  const { folder, write } = courseWith({
    "course.json": JSON.stringify({ title: "Course", description: "A course.", parts }),
    "a/lesson.mdx": head,
  });
  async function run(...args: string[]) {
    let printed = "";
    const status = await built.lightcone(args, {
      cwd: folder,
      print: (text) => (printed += text),
      stallSeconds: 60,
    });
    return `${status} ${printed}`;
  }
  await run("new", "drill", "a", "Quorums");
  return { run, write, source: readFileSync(join(folder, file), "utf8") };
}

test("a new drill passes, and a rare error is reported with its variant and line", async () => {
  const { run, write, source } = await started();
  expect(await run("record")).toMatch(/^0 /);
  write({ [file]: Buffer.from(`\uFEFF${source.replaceAll("\n", "\r\n")}`, "utf16le") });
  expect(await run("check", "--quick")).toMatch(/^0 ✓ a .*1 drill/);
  write({ [file]: source.replace("  return {", 'if (missed === 11) throw new Error("rare");\n$&') });
  expect(await run("check")).toMatch(/^1 [^]*quorums\.ts:7:[^]*fails in variant \d+: .*rare/);
});

test("a failing drill hides neither another drill nor an exercise", { tags: "deep" }, async () => {
  const { run, write, source } = await started();
  await run("new", "drill", "a", "Other");
  await run("new", "exercise", "a", "Double");
  await run("record");
  write({
    [file]: source.replace("(4, 15)", "(15, 4)"),
    "a/drills/other.ts": source.replace("(4, 15)", "(4, 5)"),
    "a/exercises/double/solution.ts": "const doubleAnswer = (value: number): number => value;\n",
  });
  const printed = await run("check", "--quick");
  for (const words of ["fails in variant 1", "repeats itself", "exercises/double/"])
    expect(printed).toContain(words);
});

test.each([
  ["key: missed + 1", "key: 3", 'the same answer, "3", in 200 of 200'],
  ["(4, 15)", "(4, 5)", "repeats itself"],
  ["(4, 15)", "(4, ofACell)", "cannot use the names of cells"],
  ["columns:", "colums:", "cannot draw a picture"],
  ["export default", "", "exports no drill"],
  ["at least?", "or more?", "has changed since it was recorded"],
])("check refuses a drill in which %s becomes %s", { tags: "deep" }, async (before, after, message) => {
  const { run, write, source } = await started();
  await run("record");
  write({ [file]: source.replace(before, after) });
  const printed = await run("check");
  expect(printed).toMatch(/^1 /);
  expect(printed).toContain(message);
});
