/** The drills, receipts, exams and lab of classes that used earlier releases. */
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { readExecution } from "@lightcone/simulation";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { courseIn } from "../test/course-in.ts";
import { openCourseAt } from "./course/load.ts";

/** The folder of each class has only the files that differ from those before it. */
const classes = ["5c29e7f09", "38eabbb42"];

let folder: string;
afterEach(() => rmSync(folder, { recursive: true }));

function restore(release: string, exam = "exam") {
  folder = mkdtempSync(join(tmpdir(), "released-class-"));
  for (const each of classes.slice(0, classes.indexOf(release) + 1))
    cpSync(join(import.meta.dirname, `../test/fixtures/upgrades/${each}-class`), folder, { recursive: true });
  for (const file of pages) renameSync(join(folder, exam, basename(file).toLowerCase()), join(folder, file));
}

const read = (file: string) => readFileSync(join(folder, file), "utf8");
const edit = (file: string, change: (text: string) => string) =>
  writeFileSync(join(folder, file), change(read(file)));

async function lightcone(line: string, expectedStatus = 0) {
  const { status, printed } = await courseIn(folder, line.split(" "));
  const text = printed.join("\n");
  expect(status, text).toBe(expectedStatus);
  return text;
}

const exam = "exam pictures/event=2 pictures/majority=1 proof.md=3";
const pages = ["exam/sheet-A.html", "exam/sheet-B.html", "exam/key.html"];
const codes = () =>
  pages.map((file) => [
    ...new Set(
      read(file)
        .match(/[cC]ode \w{5}/g)!
        .values(),
    ),
  ]);
const remove = (files: readonly string[]) => files.forEach((file) => rmSync(join(folder, file)));

/** Makes the pages differ from today's as they would after a redesign. Other markup would also have given other codes. */
function restyle() {
  for (const file of pages)
    edit(file, (html) =>
      html
        .replace("10.5pt", "12pt")
        .replaceAll("<p>", '\n<div class="text"><span>')
        .replaceAll("</p>", "</span></div>")
        .replaceAll("<circle", "<ellipse")
        .replace(/code \w\w/g, "code 00"),
    );
}

describe.each(classes)("the class of release %s", (release) => {
  beforeEach(() => restore(release));

  test("the recorded drills pass the check", { tags: "deep" }, async () => {
    expect(await lightcone("check --quick")).toContain("✓ pictures");
  });

  test("the variants in the receipt have the same fingerprints, and earn their points", async () => {
    const text = await lightcone("grade receipts");
    expect(text, "A fingerprint includes the description of a sketch, so keep its wording").not.toContain(
      "may have changed",
    );
    expect(text.match(/,passes,.*,1,1/g)).toHaveLength(6);
  });

  describe("the exam", () => {
    const repeated = release === classes[0] ? {} : { tags: "deep" };

    test(
      "keeps its files after a change of styles and markup, and its codes even with --replace",
      repeated,
      async () => {
        restyle();
        const files = pages.map(read);
        const printed = codes();
        expect(await lightcone(exam)).toContain("Add --replace for the current one");
        expect(pages.map(read)).toEqual(files);
        await lightcone(`${exam} --replace`);
        expect(pages.map(read).join()).not.toContain("<ellipse");
        expect(codes()).toEqual(printed);
      },
    );

    test.each(["exam/key.html", "exam/sheet-B.html"])(
      "gets a lost %s back with the printed codes",
      repeated,
      async (file) => {
        restyle();
        const printed = codes();
        remove([file]);
        await lightcone(exam);
        expect(codes()).toEqual(printed);
      },
    );

    test(
      "of a German course stays the same exam, and keeps its codes when it gets German words",
      repeated,
      async () => {
        restyle();
        const printed = codes();
        edit("course.json", (text) => JSON.stringify({ ...JSON.parse(text), language: "de" }));
        await lightcone(exam);
        for (let round = 0; round < 2; round++) await lightcone(`${exam} --replace`);
        expect(read(pages[0])).toContain(printed[0][0].replace("code", "Code"));
      },
    );

    test("gets the printed codes from its seed alone", async () => {
      const printed = codes();
      remove(pages);
      await lightcone(exam);
      expect(codes(), "Give `codeOf` the released markup, and change it only in the page").toEqual(printed);
    });

    test("keeps its codes after a corrected answer, but not after a changed question", repeated, async () => {
      restyle();
      const printed = codes();
      edit("proof.md", (text) => text.replace("members", "votes"));
      expect(await lightcone(exam, 2)).toContain("has a different exam");
      await lightcone(`${exam} --replace`);
      expect(codes()).toEqual(printed);
      edit("proof.md", (text) => text.replace("two", "any two"));
      await lightcone(`${exam} --replace`);
      expect(codes()[0]).not.toEqual(printed[0]);
    });
  });
});

describe("the files that are new in release 38eabbb42", () => {
  test("the recorded scene of a stage opens", async () => {
    restore("38eabbb42");
    const { value: lab } = await openCourseAt(folder).lab("labs/set");
    const scene = readExecution(lab.stages[0].scene.execution);
    expect(scene).toMatchObject({ nodes: ["A", "c1", "c2", "c3"], violations: [expect.anything()] });
  });

  test("a try shows that its question is the same after the key has changed", async () => {
    restore("38eabbb42");
    edit("pictures/drills/event.ts", (text) => text.replace("key: n + 1", "key: n + 42"));
    expect(await lightcone("grade receipts --marks marks.csv", 2)).toContain(
      "today's drill refuses an answer",
    );
  });

  test("a translated exam stays the same exam after a change of its translation", async () => {
    restore("38eabbb42", "german-exam");
    edit("course.json", (text) => JSON.stringify({ ...JSON.parse(text), language: "de" }));
    const printed = codes();
    for (const file of pages) edit(file, (html) => html.replaceAll("Punkte", "Zähler"));
    expect(await lightcone(exam)).toContain("Add --replace for the current one");
    await lightcone(`${exam} --replace`);
    expect(pages.map(read).join()).not.toContain("Zähler");
    expect(codes()).toEqual(printed);
  });
});

describe("the files that are new in release 5155bee8d", () => {
  beforeEach(() => {
    restore("38eabbb42");
    cpSync(join(import.meta.dirname, "../test/fixtures/upgrades/5155bee8d-class"), folder, {
      recursive: true,
    });
  });

  test("`grade` recognizes its table of marks as unedited, and replaces it", async () => {
    edit("course.json", (text) => text.replace('"points": 1', '"points": 2'));
    await lightcone("grade receipts --marks marks.csv");
    expect(read("marks.csv")).toContain(",7,7,");
  });

  test("the file to translate can still be translated and used", async () => {
    edit("course.json", (text) => JSON.stringify({ ...JSON.parse(text), language: "fr" }));
    edit("translations.todo.json", (text) => text.replace('"TODO: Lessons"', '"Leçons"'));
    renameSync(join(folder, "translations.todo.json"), join(folder, "translations.json"));
    const { value: course } = await openCourseAt(folder).course();
    expect(JSON.stringify(course)).toContain('"Leçons"');
  });
});

test("`grade` recognizes a worksheet that is older than the one which release 11694b9c1 has graded", async () => {
  restore("38eabbb42");
  cpSync(join(import.meta.dirname, "../test/fixtures/upgrades/11694b9c1-class"), folder, { recursive: true });
  const receipts = join(folder, "receipts");
  renameSync(
    join(receipts, "receipt-assignment-one.json"),
    join(receipts, "Student One_1_assignsubmission_file_receipt.json"),
  );
  const earlier = new Date("2026-12-03T09:00:00Z");
  utimesSync(join(folder, "worksheet.csv"), earlier, earlier);
  expect(await lightcone("grade receipts --gradebook worksheet.csv", 2)).toContain(
    "worksheet.csv is older than",
  );
});
