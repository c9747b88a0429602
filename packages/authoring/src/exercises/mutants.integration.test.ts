import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { transformSync } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { compileModule } from "../built/compile-module.ts";
import { loadLesson } from "../../test/load-lesson.ts";
import { idOf } from "./accepted-mutants.ts";
import { mutantsOf } from "./mutate.ts";
import { formatMutants, judgeMutants } from "./surviving-mutants.ts";

const textsOf = (source: string) => mutantsOf(source).map(({ text }) => text);

test.each([
  ["a field", "const a = { state, result };", "const a = {  result };"],
  ["an item", "const a = [x, y];", "const a = [x, ];"],
  ["a statement", "if (a) b(); c();", "if (a) ; c();"],
  ["a branch", "const a = b ? c : d;", "const a = false ? c : d;"],
  ["half of a condition", "const a = b && c;", "const a = c;"],
  ["an operator", "const a = b < c;", "const a = b <= c;"],
  ["a count", "const a = 2;", "const a = 3;"],
  ["a setting", "const a = 1_000;", "const a = 10000;"],
  ["a method", "const a = Math.max(b, c);", "const a = Math.min(b, c);"],
  ["an await", "const a = async () => await b();", "const a = async () => b();"],
  ["a filter", "const a = b?.filter(c).length;", "const a = b.length;"],
  ["a rounding", "const a = Math.floor(b + c) * d;", "const a = (b + c) * d;"],
  ["the length of a list", "const a = [...b, c];", "const a = [...b, c].slice(-5);"],
  ["the reach of a search", "const a = b.some(c);", "const a = b.slice(-5).some(c);"],
  [
    "the turns of a loop",
    "do a(); while (b);",
    "{ let __left = 5; do { if (__left-- === 0) break; a(); } while (b); }",
  ],
])("a mutant drops or changes %s", (_, source, mutant) => {
  expect(textsOf(source)).toContain(mutant);
  for (const text of textsOf(source)) expect(() => transformSync(text, { loader: "ts" })).not.toThrow();
});

test("imports, types, outputs and the name of a protocol have no mutants", () => {
  const source =
    'import { a } from "b"; type T = "c" | 1; const p = defineProtocol({ name: "p" }); show(1); run(p);';
  expect(textsOf(source)).toEqual([]);
});

test("a mutant that keeps half of an expression names the other half", () => {
  expect(mutantsOf("const a = b ?? c;").map(({ change }) => change)).toEqual([
    "without `?? c`",
    "without `b ??`",
  ]);
});

test("quoted keys and error messages are not reworded", () => {
  expect(textsOf('const a = { "it holds": b };')).toEqual(["const a = {  };"]);
  expect(textsOf('throw new Error("No seat.");')).toEqual([]);
});

const idsOf = (source: string) => mutantsOf(source).map(idOf);

test("the id of a mutant survives reformatting, but no change of the code", () => {
  const source = 'type T = A | B; const a = { b: 1000, c: (x) => x + "d" };';
  const reformatted =
    "type T =\r\n| A\r\n| B\r\n/** A. */ const a = {\r\n\t'b': 1_000, // B\r\n\tc: x => (x + 'd'),\r\n}";
  const ids = idsOf(source);
  expect(idsOf(reformatted)).toEqual(ids);
  expect(new Set([...ids, ...idsOf(`${source} let e;`)]).size).toBe(2 * ids.length);
});

test("a mutant is reported if it passes both tests and is not accepted, and a timeout is not a rejection", async () => {
  const folder = mkdtempSync(join(tmpdir(), "mutants-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const course = { pathOf: (file: string) => join(folder, file) };
  const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");
  const loaded = await loadLesson(root, "sound");
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const checking = (field: string) => ({
    file: "test.ts",
    text: `import { judge } from "lightcone/checkers/judge";\njudge({ set: () => reply.${field} === true || "No." });`,
  });
  const weak = {
    ...loaded.value.exercises[0]!,
    id: "reply",
    solution: { file: "solution.ts", text: "const reply = {\r\n  state: true, result: true };" },
    test: checking("state"),
  };
  const options = { library: compileModule(join(root, "content/library.ts")), stallSeconds: 60 };
  const report = async (exercise: typeof weak) =>
    formatMutants(
      (
        await judgeMutants(
          course,
          { ...loaded.value, cells: [], exercises: [exercise] },
          [{ id: "reply" }],
          options,
        )
      )[0]!,
    );

  const lines = (await report(weak)).trimEnd().split("\n");
  expect(lines.slice(0, 3)).toEqual([
    "  warning: reply: the test rejects 2 of 4 mutants",
    "    solution.ts:2:16  survives without `result: true`",
    "    solution.ts:2:24  survives with `false` instead of `true`",
  ]);
  expect(await report({ ...weak, finalTest: checking("result") })).toBe(
    "  reply: the test rejects 4 of 4 mutants\n",
  );

  const looping = { ...weak, solution: { file: "solution.ts", text: "let reply; wait: while (false);" } };
  const [judged] = await judgeMutants(
    course,
    { ...loaded.value, cells: [], exercises: [looping] },
    [{ id: "reply" }],
    {
      ...options,
      stallSeconds: 0.1,
    },
  );
  expect(formatMutants(judged!)).toBe(
    "  reply: the test rejects 0 of 1 mutants\n    solution.ts:1:25  times out with `true` instead of `false`\n",
  );

  const accept = (...entries: string[]) =>
    writeFileSync(course.pathOf("accepted-mutants.txt"), entries.join("\r\n"));
  accept("\uFEFF# Nobody reads the result.", "", ...lines.slice(-2));
  expect(await report(weak)).toBe("  reply: the test rejects 2 of 4 mutants, and you have accepted 2\n");
  accept(lines.at(-1)!, "nonsense");
  expect((await report(weak)).split("\n").slice(0, 4)).toEqual([
    "  warning: reply: the test rejects 2 of 4 mutants, and you have accepted 1",
    "    accepted-mutants.txt:2  does not begin with the id of a survivor. Remove this line.",
    "    solution.ts:2:16  survives without `result: true`",
    expect.stringContaining("If a survivor is a wrong answer"),
  ]);
});
