/** An instructor's shortest way, with the command as it is typed. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const bin = join(import.meta.dirname, "../../bin/lightcone.mjs");

test("a new course passes `check`, and `grade` gives only the right answers their points", () => {
  const cwd = mkdtempSync(join(tmpdir(), "new course "));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const read = (file) => readFileSync(join(cwd, file), "utf8");
  const writeJson = (file, value) => writeFileSync(join(cwd, file), JSON.stringify(value));
  const lightcone = (...args) => spawnSync(process.execPath, [bin, ...args], { cwd, encoding: "utf8" });
  function handIn(student, patience, repair) {
    const answer = `const patienceFor = (delayMs: number) => ${patience};`;
    const repaired = read(`lessons/first-lesson/exercises/ask-again/${repair}`);
    const answers = [
      { lesson: "first-lesson", exercise: "ask-again", answer: repaired },
      { lesson: "first-lesson", exercise: "patient-enough", answer },
    ];
    const receipt = { format: "lightcone-receipt", version: 3, assignment: "week-1", packages: {} };
    writeJson(`receipts/${student}.json`, { ...receipt, student, answers });
  }

  expect(lightcone("new", ".")).toMatchObject({ status: 0 });
  const exercises = { "first-lesson/ask-again": 6, "first-lesson/patient-enough": 4 };
  const assignment = { id: "week-1", title: "Week 1", exercises };
  writeJson("course.json", { ...JSON.parse(read("course.json")), assignments: [assignment] });
  expect(lightcone("check")).toMatchObject({ status: 0, stdout: expect.stringContaining("✓ first-lesson") });

  mkdirSync(join(cwd, "receipts"));
  handIn("right", "2.5 * delayMs", "solution.ts");
  handIn("wrong", "delayMs", "wrong-gives-up.ts");
  const { status, stdout, stderr } = lightcone("grade", "receipts", "--marks", "marks.csv");
  expect(status, stdout + stderr).toBe(1); // because two answers fail
  expect(read("marks.csv").split(/\r?\n/).slice(1)).toEqual(["right,,,6,4,10,10,", "wrong,,,0,0,0,10,", ""]);
});
