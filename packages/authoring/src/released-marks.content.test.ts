/** The receipt and the marks of a class of release 1.5.0. Two of its answers import `@lightcone/simulation`. */
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { courseIn } from "../test/course-in.ts";

const fixtures = join(import.meta.dirname, "../test/fixtures/upgrades");

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "released-marks-"));
  cpSync(join(fixtures, "5f8f5c0e0-including"), folder, { recursive: true });
  renameSync(
    join(folder, "receipts/receipt-assignment-one.json"),
    join(folder, "receipts/Student One_1_assignsubmission_file_receipt.json"),
  );
});
afterEach(() => rmSync(folder, { recursive: true }));

const read = (file: string) => readFileSync(join(folder, file), "utf8");

async function lightcone(line: string) {
  const { status, printed } = await courseIn(folder, line.split(" "), { stallSeconds: 600 });
  const text = printed.join("\n");
  expect(status, text).toBe(0);
  return text;
}

// Each run of `grade` lets the opponent attack a solution and an answer.
vi.setConfig({ testTimeout: 300_000 });

test("the receipt keeps its points, and `grade` replaces the tables of that release", async () => {
  writeFileSync(join(folder, "course.json"), read("course.json").replace('vote-once": 3', 'vote-once": 13'));
  await lightcone("grade receipts --marks marks.csv --out answers.csv");
  expect(read("marks.csv")).toContain(",1,2,13,4,5,25,25,");
  expect(read("answers.csv")).not.toMatch(/edited|changed/);
});

test("`grade` recognizes a worksheet that is older than the one which that release has graded", async () => {
  const earlier = new Date("2026-12-03T09:00:00Z");
  utimesSync(join(folder, "worksheet.csv"), earlier, earlier);
  const { printed } = await courseIn(folder, "grade receipts --gradebook worksheet.csv".split(" "));
  expect(printed.join("\n")).toContain("worksheet.csv is older than");
});

test("the receipt of one answer passes, and its test has not changed", async () => {
  const work = join(import.meta.dirname, "../../components/test/fixtures/upgrades/5f8f5c0e0-saved-work.json");
  const { receipt } = JSON.parse(readFileSync(work, "utf8")).progress.find(({ id }) => id === "vote-once");
  expect(receipt.answer).toContain('"@lightcone/simulation"');
  writeFileSync(join(folder, "receipt.json"), JSON.stringify(receipt));
  expect(await lightcone("receipt receipt.json")).not.toMatch(/edited|changed/);
});
