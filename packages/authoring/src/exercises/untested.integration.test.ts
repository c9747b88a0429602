/** A test whose situation never arises, even with the reference solution, is an error, and gives nobody a mark. */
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

const inService = `import { counter } from "lightcone/checkers";
import { judge, serviceChecks } from "lightcone/checkers/judge";
import { defineProtocol, effects } from "lightcone/simulation";

const _zero = defineProtocol<number, never, never>({
  name: "zero",
  init: () => [0],
  onRequest: (state, { id }) => [state, effects<never>().reply(id, double(0))],
});
const _scenario = { mix: [{ operation: { f: "read" } }], seeds: 1, sometimes: { "pigs fly": () => false } };
judge(serviceChecks(_zero, { specification: counter, nodes: 1, seeds: 0, scenarios: { "nobody gets here": _scenario } }));
`;

test.each([
  ["a run", {}],
  ["a scenario that private seeds let pass", { "lessons/sound/exercises/double/test.ts": inService }],
])("grade and receipt stop if the reference solution leaves %s untested", async (_, changed) => {
  const { folder, write } = courseWith({ ...files, ...changed });
  const receipt = await receiptFor(folder, "sound", "const double = (n: number) => n + n;", "");
  write({ "class/ada.json": JSON.stringify(receipt) });
  const error = /untested in the test of sound\/double, .* remove the check\.\n {2}\? nobody gets here/;
  const refusal = { status: 2, printed: expect.stringMatching(error) };
  expect(await run(folder, "grade", "class")).toEqual(refusal);
  expect(await run(folder, "receipt", "class/ada.json")).toEqual(refusal);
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
