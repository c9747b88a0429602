import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { content, lessonFiles } from "./lesson-files.ts";

/** A scene repeats its task at the last step, where Next is disabled. */
test("no task of a game offers only Next", () => {
  const tasks = lessonFiles
    .filter((path) => /recorded[\\/][\w-]+\.json$/.test(path))
    .flatMap((path) => [
      ...readFileSync(join(content, path), "utf8").matchAll(/"goal": \{\s*"text": (".*")/g),
    ])
    .map(([, text]) => text!);
  expect(tasks.length).toBeGreaterThan(0);
  expect(tasks.filter((text) => /\bNext\b/.test(text) && !/\bBack\b/.test(text))).toEqual([]);
});
