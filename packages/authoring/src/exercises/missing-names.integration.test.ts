import { join } from "node:path";
import { expect, test } from "vitest";
import { compileModule } from "../built/compile-module.ts";
import { loadLesson, openCourseAt } from "../course/load.ts";
import { formatProblem } from "../course/problem.ts";
import { judgeExercises } from "./judge-exercises.ts";
import { missingNameWarnings } from "./missing-names.ts";

const root = join(import.meta.dirname, "../../test/fixtures/arithmetic");

const loaded = await loadLesson(root, "sound");
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
const lesson = loaded.value;
const exercise = lesson.exercises[0]!;

const wrongWith = (text: string) => [{ ...exercise.wrong[0]!, text }];

test("a wrong answer that has missed a renaming gets a warning, and no error", async () => {
  const stale = { ...exercise, wrong: wrongWith("const twice = (n: number) => n + 1;") };
  const { problems } = await judgeExercises(
    openCourseAt(root),
    { ...lesson, exercises: [stale] },
    { library: compileModule(join(root, "content/library.ts")), stallSeconds: 60 },
  );
  expect(problems.map(formatProblem)).toEqual([
    expect.stringContaining(
      "wrong-adds-one.ts:1:1  warning: this wrong answer of `double` does not define `double`, which the test uses",
    ),
  ]);
});

test("a wrong answer needs only the values of the solution that a test uses", () => {
  const source = (text: string) => ({ file: "any.ts", text });
  const warnings = missingNameWarnings({
    ...exercise,
    solution: source("type Count = number; const own = 1; const open = 2; const hidden = 3;"),
    test: source("const _count: Count = open + Math.PI;"),
    finalTest: source("hidden;"),
    wrong: wrongWith("const open = 0;"),
  });
  expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining("define `hidden`")]);
});
