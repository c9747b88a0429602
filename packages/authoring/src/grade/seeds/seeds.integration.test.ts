/** The secret of the private seeds, on an instructor's computer and on a tutor's. */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { overInputs } from "@lightcone/checkers/judge";
import { afterAll, beforeEach, expect, test } from "vitest";
import { openClassroom, patience, receiptWith } from "../../../test/classroom.ts";

const { folder, read, write, lightcone, code, exercise } = await openClassroom();
afterAll(() => rmSync(folder, { recursive: true }));

const secretFile = "grading-secret/secret.txt";
const remove = (path) => rmSync(join(folder, path), { recursive: true, force: true });
const tailored = patience("Math.min(2.5 * delayMs, 5000)");
const course = JSON.parse(read("course.json"));
delete course.assignments[0].labs;
const original = {
  "course.json": JSON.stringify(course),
  [`${exercise}/final-test.ts`]: read(`${exercise}/final-test.ts`),
  [`${exercise}/test.ts`]: read(`${exercise}/test.ts`),
  [`${exercise}/solution.ts`]: read(`${exercise}/solution.ts`),
  "lessons/first-lesson/lesson.mdx": read("lessons/first-lesson/lesson.mdx"),
  "class/Honest/receipt.json": receiptWith([code.full[0]]),
  "class/Tailor/receipt.json": receiptWith([tailored]),
};
beforeEach(() => {
  remove("grading-secret");
  write(original);
});

const grade = (...more) => lightcone("grade", "class", "--marks", "marks.csv", ...more);
const totals = () =>
  read("marks.csv")
    .match(/[\d.]+(?=,4,[^,]*$)/gm)
    .map(Number);

test("the first run makes a secret, which later runs use and no student reads", async () => {
  const { text } = await grade("--feedback", "pages");
  expect(text).toMatch(/secret.txt is a new secret.*on another computer/s);
  expect(totals()).toEqual([4, 2]);
  const secret = read(secretFile).trim();
  expect((await grade()).text).not.toContain("secret");
  expect(read(secretFile).trim()).toBe(secret);
  const pages = readdirSync(join(folder, "pages")).map((name) => read(`pages/${name}`));
  expect([text, read("grading-secret/fingerprint.txt"), ...pages].join()).not.toContain(secret);
});

test("a table of the public inputs earns nothing", async () => {
  const inputs = [];
  overInputs(
    (input) => inputs.push(input) > 0,
    (pick) => ({ args: [pick.integer(1, 1e6)], expected: true }),
  );
  remove(`${exercise}/final-test.ts`);
  write({
    [`${exercise}/solution.ts`]: code.full[0],
    [`${exercise}/test.ts`]: `import { judge, overInputs } from "lightcone/checkers/judge";
judge({ all: () => overInputs(patienceFor, (pick) => { const ms = pick.integer(1, 1e6); return { args: [ms], expected: 2.5 * ms }; }) });`,
    "class/Tailor/receipt.json": receiptWith([
      // As numbers in the code, the inputs would be aimed at, and the public test would already refute it.
      patience(`("${inputs}".split(",").includes(String(delayMs)) ? 2.5 * delayMs : 0)`),
    ]),
  });
  await grade("--out", "rows.csv");
  expect(totals()).toEqual([4, 0]);
  expect(read("rows.csv")).toContain("With private seeds");
});

test("Git takes the fingerprint, but not the secret", { tags: "git" }, async () => {
  await grade();
  execFileSync("git", ["init", "--quiet"], { cwd: folder });
  const added = execFileSync("git", ["add", "--dry-run", "grading-secret"], {
    cwd: folder,
    encoding: "utf8",
  });
  expect(added.match(/(?<=\/)[\w.]+/g)).toEqual([".gitignore", "fingerprint.txt"]);
});

test("a clone without the secret, or with another one, gives no marks", async () => {
  await grade("--seeds", "owl");
  const refusal = (why) => ({ status: 2, text: expect.stringContaining(`secret.txt ${why}`) });
  remove(secretFile);
  expect(await grade()).toEqual(refusal("is missing"));
  expect(await lightcone("gradescope", "week-1")).toEqual(refusal("is missing"));
  write({ [secretFile]: "fox" });
  expect(await grade()).toEqual(refusal("is not the secret of this course"));
  write({ [secretFile]: "" });
  expect(await grade()).toEqual(refusal("is empty"));
  write({ [secretFile]: "\uFEFFowl\r\n" });
  expect((await grade()).text).not.toContain("secret");
  expect((await grade("--seeds", "fox")).text).toContain("--seeds is not the secret");
});

test("`receipt` uses the private seeds too", async () => {
  const single = { version: 2, lesson: "first-lesson", exercise: "patient-enough", answer: tailored };
  write({ "one.json": receiptWith([], { ...single, cells: [], seed: 1, budget: 1, verdict: "" }) });
  expect(await lightcone("receipt", "one.json")).toEqual({
    status: 1,
    text: expect.stringContaining("with private seeds"),
  });
});

test("tests without seeds need no secret", async () => {
  remove(`${exercise}/final-test.ts`);
  await grade();
  expect(totals()).toEqual([4, 4]);
  expect(existsSync(join(folder, "grading-secret"))).toBe(false);
});

test("a test that fails the reference solution with rare seeds gets others", async () => {
  const final = `${exercise}/final-test.ts`;
  // This is the offset that release 1.5.0 derived from "owl".
  write({ [final]: read(final).replace("() =>", "() => privateSeed(0) !== 821498491 &&") });
  await grade("--seeds", "owl");
  expect(totals()).toEqual([4, 2]);
});

test.each([
  ["the private seeds", tailored, "the final test of first-lesson/patient-enough with private seeds"],
  ["any seeds", patience("0 * delayMs"), "the test of first-lesson/patient-enough,"],
])("nobody gets a mark if the reference solution fails with %s", async (_, solution, name) => {
  write({ [`${exercise}/solution.ts`]: solution });
  expect(await grade()).toEqual({ status: 2, text: expect.stringContaining(`solution fails ${name}`) });
});

test("no lesson can publish the secret", async () => {
  const lesson = "lessons/first-lesson/lesson.mdx";
  write({ [secretFile]: "owl", [lesson]: `${read(lesson)}\n[Secret](../../${secretFile})\n` });
  expect((await lightcone("check", "--quick")).text).toContain("belongs to the secret of grading");
});
