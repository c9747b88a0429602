/** A test whose situation never arises, even with the reference solution, is an error that costs no student a point. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { built } from "../../test/built.ts";
import { courseWith } from "../../test/course-with.ts";
import { receiptFor } from "../../test/receipt-for.ts";

const fixture = (path: string) =>
  readFile(join(import.meta.dirname, "../../test/fixtures/arithmetic/content", path), "utf8");

const files = {
  "course.json": await fixture("course.json"),
  "lessons/sound/lesson.mdx": await fixture("lessons/sound/lesson.mdx"),
  "lessons/sound/exercises/double/start.ts": "const double = (n: number): number => n;\n",
  "lessons/sound/exercises/double/solution.ts": "const double = (n: number): number => 2 * n;\n",
  "lessons/sound/exercises/double/wrong-square.ts":
    "/** @evidence */\nconst double = (n: number): number => n * n;\n",
  "lessons/sound/exercises/double/hints.md": "Add it to itself.\n",
  "lessons/sound/exercises/double/test.ts": `import { judge } from "lightcone/checkers/judge";
import { asynchronous, defineProtocol, pause, simulate, systemModel } from "lightcone/simulation";

const _idle = defineProtocol<number>({ name: "idle", init: () => [0], always: { "it is 0": ([a]) => a!.state === 0 } });
const _model = systemModel({ timing: asynchronous() });
const _pausedIf = (isDue: boolean) =>
  simulate(_idle, { nodes: 1, model: _model, faults: [pause("A", { when: () => isDue, forMs: 1 })] });

judge({
  "nobody gets here": () => _pausedIf(false),
  "the solution gets here": () => _pausedIf(double(9) === 18),
});
`,
};

async function run(cwd: string, ...args: string[]) {
  let printed = "";
  const status = await built.main(args, { cwd, print: (text) => void (printed += text) });
  return { status, printed };
}

test("grade excuses the check that the reference solution leaves untested, but no other", async () => {
  const { folder, write } = courseWith(files);
  const receipt = async (answer: string) => JSON.stringify(await receiptFor(folder, "sound", answer, ""));
  write({
    "class/ada.json": await receipt("const double = (n: number) => n + n;"),
    "class/bob.json": await receipt("const double = (n: number) => n + 1;"),
  });
  const { printed } = await run(folder, "grade", "class");
  expect(printed).toMatch(/^ada,double,passes/m);
  expect(printed).toMatch(/^bob,double,fails,"?The solution gets here: The pause of A/im);
});

test("record and check refuse the test", async () => {
  const { folder } = courseWith(files);
  const error = /test.ts:1:1 {2}a check of `double` tests nothing.*\n {2}\? nobody gets here/;
  for (const command of ["record", "check"])
    expect(await run(folder, command, "--lesson", "sound")).toEqual({
      status: 1,
      printed: expect.stringMatching(error),
    });
});
