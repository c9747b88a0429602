import { join } from "node:path";
import { expect, test } from "vitest";
import { compileModule } from "../built/compile-module.ts";
import { loadLesson } from "../../test/load-lesson.ts";
import { formatProblem } from "../course/problem.ts";
import { judgeExercises } from "./judge-exercises.ts";
import { findMissingNames } from "./missing-names.ts";

const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");

const loaded = await loadLesson(root, "sound");
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
const lesson = loaded.value;
const exercise = lesson.exercises[0]!;

const wrongWith = (text: string) => [{ ...exercise.wrong[0]!, text }];

test("a wrong answer that has missed a renaming is an error", async () => {
  const stale = { ...exercise, wrong: wrongWith("const twice = (n: number) => n + 1;") };
  const { problems } = await judgeExercises(
    { ...lesson, exercises: [stale] },
    { library: compileModule(join(root, "content/library.ts")), stallSeconds: 60 },
  );
  expect(problems.map(formatProblem)).toEqual([
    expect.stringContaining(
      "wrong-adds-one.ts:1:1  this wrong answer of `double` does not define `double`, which the test uses",
    ),
  ]);
});

test("a wrong answer needs only the values of the solution that a test uses", () => {
  const source = (text: string) => ({ file: "any.ts", text });
  const problems = findMissingNames({
    ...exercise,
    solution: source("type Count = number; const own = 1; const open = 2; const hidden = 3;"),
    test: source("const _count: Count = open + Math.PI;"),
    finalTest: source("hidden;"),
    wrong: wrongWith("const open = 0;"),
  });
  expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining("define `hidden`")]);
});
