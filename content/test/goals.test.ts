import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const lessons = join(import.meta.dirname, "../lessons");

/** A scene repeats its task at the last step, where Next is disabled. */
test("no task of a game offers only Next", () => {
  const tasks = readdirSync(lessons, { recursive: true, encoding: "utf8" })
    .filter((path) => /recorded[\\/][\w-]+\.json$/.test(path))
    .flatMap((path) => [
      ...readFileSync(join(lessons, path), "utf8").matchAll(/"goal": \{\s*"text": (".*")/g),
    ])
    .map(([, text]) => text!);
  expect(tasks.length).toBeGreaterThan(0);
  expect(tasks.filter((text) => /\bNext\b/.test(text) && !/\bBack\b/.test(text))).toEqual([]);
});
