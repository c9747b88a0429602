import { join } from "node:path";
import { expect, test } from "vitest";
import { loadLesson, openCourseAt } from "./load.ts";
import { differenceFrom, readOutput } from "../recordings/recording.ts";

const root = join(import.meta.dirname, "../../../..");

test("a field that a recording lacks is a difference only in our own course", async () => {
  const ours = openCourseAt(root);
  const lesson = (await loadLesson(root, "introduction")).value;
  const result = (await readOutput(ours, lesson, "lose-the-photo")).value;
  const { error: _, ...recorded } = result;
  expect(await differenceFrom(ours, lesson, recorded, result)).toBe("result");
  const other = openCourseAt(join(root, "packages/authoring/test/fixtures/arithmetic"));
  expect(await differenceFrom(other, lesson, recorded, result)).toBe("presentation");
});
