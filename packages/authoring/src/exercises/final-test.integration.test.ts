/** The commands judge a graded exercise with both of its tests. */
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { receiptFor } from "../../test/receipt-for.ts";
import recorded from "../../test/fixtures/arithmetic/content/lessons/sound/recorded/exercises/double.json" with { type: "json" };

const original = join(import.meta.dirname, "../../test/fixtures/arithmetic");
const root = await mkdtemp(join(tmpdir(), "graded-"));
afterAll(() => rm(root, { recursive: true }));

const run = (...args: string[]) => courseIn(root, args, { original });
const lesson = join(root, "content/lessons/sound/lesson.mdx");
const write = (name: string, text: string) => writeFile(join(lesson, "../exercises/double", name), text);
const finalTest = (check: string) =>
  write(
    "final-test.ts",
    `import { judge } from "lightcone/checkers/judge";\njudge({ "it doubles fifty": () => ${check} });\n`,
  );
/** This answer passes only the checks of the page. */
const tailored = "const double = (n: number): number => (n === 1 ? 2 : 6);\n";

await cp(original, root, { recursive: true });
await writeFile(
  lesson,
  (await readFile(lesson, "utf8")).replace('"Twice"', '"Twice" graded').replace("double(one)", "one"),
);

test(
  "check wants a final test without type errors, which right answers pass and which may reject wrong ones",
  { tags: "deep" },
  async () => {
    const problems = async () =>
      (await run("check", "--lesson", "sound")).printed.flatMap((line) => line.split("/double/").slice(1));
    await finalTest('double("50") === 100');
    expect(await problems()).toEqual([expect.stringMatching(/^final-test\.ts:2:42 {2}TS2345/)]);
    await finalTest("double(50) === 100");
    await write("right-tailored.ts", tailored);
    await write("wrong-tailored.ts", `/** @evidence */\n${tailored}`);
    await write("wrong-right.ts", "/** @evidence */\nconst double = (n: number) => n * 2;\n");
    expect(await problems()).toEqual([
      "right-tailored.ts:1:1  this right answer of `double` fails the final test",
      "wrong-right.ts:1:1  this wrong answer of `double` passes",
    ]);
  },
);

test("grade and receipt reject an answer that passes only in the page", async () => {
  await finalTest("double(50) === 100");
  await mkdir(join(root, "class"));
  for (const [name, answer] of Object.entries({ ada: "const double = (n: number) => n + n;", bob: tailored }))
    await writeFile(
      join(root, `class/${name}.json`),
      JSON.stringify(await receiptFor(root, "sound", answer, recorded.solution)),
    );
  expect((await run("grade", "class")).printed.slice(1)).toEqual([
    "ada,double,passes,,sound,,ada.json,,,,\r",
    "bob,double,fails,Final test: it doubles fifty: This does not hold.,sound,,bob.json,,,,\r",
  ]);
  expect(await run("receipt", "class/bob.json")).toEqual({
    status: 1,
    printed: [
      '✗ class/bob.json: the answer to "double" of "sound" fails the final test.',
      "  ✗ final test: it doubles fifty: This does not hold.",
    ],
  });
});
