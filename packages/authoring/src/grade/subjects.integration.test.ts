import { rmSync } from "node:fs";
import { openCourse } from "@lightcone/mdx/load";
import { afterAll, expect, test, vi } from "vitest";
import { openDrillCourse } from "../../test/drill-course.ts";
import { locateCompiled } from "../course/locate.ts";
import { openRun, subjectFinder } from "./subjects.ts";

const { folder, read, write } = openDrillCourse();
afterAll(() => rmSync(folder, { recursive: true }));

const course = JSON.parse(read("course.json"));
course.assignments[0].exercises = { "sums/sum": 1 };
write("course.json", JSON.stringify(course));
write("modules/secret.ts", "export const expected = 2;");
write(
  "sums/lesson.mdx",
  `${read("sums/lesson.mdx")}\n<Exercise id="sum" title="Sum">\n\nAdd.\n\n</Exercise>\n`,
);
write("sums/exercises/sum/start.ts", "const sum = 0;");
write("sums/exercises/sum/solution.ts", "const sum = 2;");
write(
  "sums/exercises/sum/test.ts",
  'import { judge } from "lightcone/checkers/judge";\njudge({ right: () => sum === 2 });',
);

test("the answer to a drill starts no search for hidden modules, which would compile them for each student", async () => {
  const reader = openCourse(folder);
  const drafts = vi.fn(reader.drafts); // the search begins with the published lessons
  const find = subjectFinder({ ...reader, drafts });

  const drill = await find({ assignment: "one", lesson: "sums", exercise: "double", answer: "", tries: [] });
  expect(drill).toMatchObject({ drill: { id: "double" } });
  expect(drafts).not.toHaveBeenCalled();

  const exercise = await find({ lesson: "sums", exercise: "sum", answer: "" });
  expect(exercise).toMatchObject({ hiddenModules: ["course/secret"] });
  expect(drafts).toHaveBeenCalled();
});

test("the progress counts the tests of all batches", async () => {
  const onProgress = vi.fn();
  const context = { stallSeconds: 30, cache: undefined, locate: locateCompiled, onProgress };
  const run = await openRun(openCourse(folder), context);
  const request = (seed) => ({ chain: [{ id: "a", source: "" }], seed, budget: 1 });
  await run([request(1)]);
  await run([request(2), request(3)]);
  expect(onProgress.mock.calls.flat()).toEqual([
    "Judging: 1 test finished so far",
    "Judging: 2 tests finished so far",
    "Judging: 3 tests finished so far",
  ]);
});
