import { expect, test } from "vitest";
import { courseWith, installed } from "../../test/course-with.ts";
import { courseCache } from "./course-cache.ts";

test("a result is cached until the build, the course's library or one of its imports changes", () => {
  const { folder, write } = courseWith(installed("sizes", { "index.js": "exports.size = 3;" }));
  courseCache(folder, "one")!.set("key", 2);
  expect(courseCache(folder, "one")!.get("key")).toBe(2);
  expect(courseCache(folder, "two")!.get("key")).toBeUndefined();
  for (const files of [
    { "library.ts": 'export * from "./own.ts";', "own.ts": "export const library = 1;" },
    { "own.ts": 'export { size as library } from "sizes";' },
    { "node_modules/sizes/index.js": "exports.size = 4;" },
  ]) {
    write(files);
    expect(courseCache(folder, "one")!.get("key")).toBeUndefined();
    courseCache(folder, "one")!.set("key", 2);
    expect(courseCache(folder, "one")!.get("key")).toBe(2);
  }
  expect(courseCache(folder, undefined)).toBeNull();
});
