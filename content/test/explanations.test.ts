import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect, test } from "vitest";
import { content, lessonFiles } from "./lesson-files.ts";

test("every exercise explains its solution", () => {
  const files = lessonFiles
    .filter((path) => basename(path) === "solution.ts")
    .map((path) => join(content, dirname(path), "explanation.md"));
  const missing = files.filter((file) => !existsSync(file) || readFileSync(file, "utf8").trim() === "");
  expect(files.length).toBeGreaterThan(0);
  expect(missing, "Say why the solution works, and why the tempting answer fails").toEqual([]);
});
