import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect, test } from "vitest";

const lessons = join(import.meta.dirname, "../lessons");

test("every exercise explains its solution", () => {
  const files = readdirSync(lessons, { recursive: true, encoding: "utf8" })
    .filter((path) => basename(path) === "solution.ts")
    .map((path) => join(lessons, dirname(path), "explanation.md"));
  const missing = files.filter((file) => !existsSync(file) || readFileSync(file, "utf8").trim() === "");
  expect(files.length).toBeGreaterThan(0);
  expect(missing, "Say why the solution works, and why the tempting answer fails").toEqual([]);
});
