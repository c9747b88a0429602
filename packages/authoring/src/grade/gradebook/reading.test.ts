import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { correctionsIn } from "../corrections/read.ts";
import { readGradebook } from "./gradebook.ts";
import { formatUpload } from "./upload-file.ts";

const time = "Tuesday, 1 December 2026, 9:30 AM";
const pieces = [
  ...',;\t|"\n\r\\é-',
  "\r\n",
  "1,5",
  time,
  'say("a\\"b", [1,2,3]);',
  ";".repeat(30),
  "\t".repeat(30),
  "\nsep=;\n",
  "\nStudent;ID;Section;HW (8)\n",
  "\nassignment\tstudent\n",
  "HW |17",
  "Submitted for grading",
];
const freeText = fc.string({ unit: fc.constantFrom(...pieces) });
const style = fc.record({
  delimiter: fc.constantFrom(...",;\t"),
  lineEnd: fc.constantFrom("\n", "\r\n", "\r"),
  encoding: fc.constantFrom("utf8", "utf16le", "latin1"),
  above: fc.constantFrom([], ["sep=;"], ["Marks by week, student, and task; final", ""]),
  quotesAll: fc.boolean(),
});

function save(
  rows,
  { delimiter = ",", lineEnd = "\n", encoding = "utf8", above = [], quotesAll = false } = {},
) {
  const quote = (cell) =>
    quotesAll || cell.includes(delimiter) || /["\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
  const lines = [...above, ...rows.map((row) => row.map(quote).join(delimiter))];
  const mark = encoding === "utf16le" ? "\uFEFF" : "";
  return Buffer.from(mark + lines.join(lineEnd), encoding);
}

const title = "HW a,b,c,d,e,f,g;h;i;j;k;l;m";
const tables = {
  Moodle: (texts) => [
    "Identifier,Full name,Status,Group,Grade,Maximum grade,Grade can be changed,Last modified (submission),Online text,Last modified (grade),Feedback comments".split(
      ",",
    ),
    ...texts.map((text, id) => [
      `Participant ${id}`,
      "Zoë",
      "Draft (not submitted)",
      text.slice(0, 40),
      "7",
      "10",
      "Yes",
      time,
      text,
      "-",
      text,
    ]),
  ],
  Canvas: (texts) => [
    ["Student", "ID", "Section", "Notes", `${title} (8)`],
    ["Points Possible", "", "", "", "10"],
    ...texts.map((text, id) => ["Zoë", `${id}`, text, text, "7"]),
  ],
  Blackboard: (texts) => [
    ["Name", "Username", `${title} [Total Pts: 10 Score] |8`, "Feedback to Learner"],
    ...texts.map((text, id) => ["Zoë", `${id}`, "7", text]),
  ],
  Brightspace: (texts) => [
    [
      "Username",
      "First Name",
      "Notes Text Grade",
      `${title} Points Grade <Numeric MaxPoints:10>`,
      "End-of-Line Indicator",
    ],
    ...texts.map((text, id) => [`#${id}`, "Zoë", text, "7", "#"]),
  ],
};

function expectReading(platform, texts, saved) {
  const book = readGradebook(save(tables[platform](texts), saved));
  expect(book).toMatchObject({ platform, possible: 10 });
  expect(book.numberIn("1.500")).toBe(saved.delimiter === ";" ? 1500 : 1.5);
  expect(book.students.map(({ id, name, cell }) => `${id} ${name} ${cell}`)).toEqual(
    texts.map((_, id) => `${id} Zoë 7`),
  );
  if (platform !== "Moodle") return;
  expect(book.students.map(book.commentFor)).toEqual(texts);
  expect(book.students[0]).toMatchObject({ status: { state: "draft", time } });
}

describe.each(Object.keys(tables))("no cell decides how a table of %s is read", (platform) => {
  test("however it is saved", async () => {
    await fc.assert(
      fc.property(fc.array(freeText, { minLength: 1 }), style, (texts, saved) =>
        expectReading(platform, texts, saved),
      ),
      { numRuns: deep(30, 1000) },
    );
  });

  test("even if all students have the same text", () => {
    for (const text of pieces) expectReading(platform, [text, text], {});
  });
});

test.each(Object.keys(tables))("a short row in a table of %s is refused with its line", (platform) => {
  const rows = tables[platform](["a", "b", "c"]);
  const width = rows[0].length;
  for (let row = 1; row < rows.length; row++)
    for (let column = 2; column < width; column++)
      expect(() => readGradebook(save(rows.with(row, rows[row].toSpliced(column, 1))))).toThrow(
        `line ${row + 1} has ${width - 1} of ${width} cells`,
      );
});

test("possible points that are no number are not taken for none", () => {
  const table = "Student,ID,Section,HW (8)\n    Points Possible,,,1.0E+01\nLi,1,A,\n";
  expect(() => readGradebook(Buffer.from(table))).toThrow("no column takes points");
});

test("a row that is not read may be short", () => {
  const [header, ...rows] = tables.Canvas(["a"]);
  const table = save([header, ["", "", "", "Manual Posting"], ...rows, [], ["Exported today"]]);
  expect(readGradebook(table)).toMatchObject({ possible: 10, students: [{ cell: "7" }] });
});

test.each([...",;\t"])("3,000 students may paste code into a worksheet with %j", async (delimiter) => {
  const code = "\tstate.count += f(a,b);\n";
  const samples = await fc.sample(freeText, { seed: 1, numRuns: 3000 });
  const texts = samples.map((text, index) => text + code.repeat(index === 0 ? 1500 : deep(0, 150)));
  expectReading("Moodle", texts, { delimiter });
});

test("no comment decides how the corrections are read", async () => {
  await fc.assert(
    fc.property(fc.array(freeText), style, (texts, saved) => {
      const rows = [
        ["comment", "assignment", "student", "points"],
        ...texts.map((text) => [text, "hw", "Zoë", "7,5"]),
      ];
      expect(correctionsIn(save(rows, saved), ["hw"])).toMatchObject(
        texts.map((text) => ({ student: "Zoë", points: 7.5, comment: text.replace(/\s+/g, " ").trim() })),
      );
    }),
    { numRuns: deep(30, 1000) },
  );
});

test("a number that all students share is not taken for Moodle's maximum", () => {
  const rows = [
    [
      "Identifier",
      "Full name",
      "Status",
      "From",
      "Due",
      "Cut-off",
      "Group",
      "Grade",
      "Maximum",
      "Changeable",
      "Submitted",
      "Graded",
    ],
    ["Participant 1", "Zoë", "Submitted for grading", "", "", "", "3", "", "10", "Yes", time, "-"],
  ];
  expect(readGradebook(save(rows))).toMatchObject({ column: "Grade", possible: 10 });
});

test("comments that look like times are comments, also under titles without parentheses", () => {
  const [header, row] = tables.Moodle([time]);
  const book = readGradebook(save([header.map((text) => text.replace(/[()]/g, "")), row]));
  expect([header[book.source.layout.gradingTimeAt], book.commentFor(book.students[0])]).toEqual([
    header.at(-2),
    time,
  ]);
});

test("a name is text in the upload, and a username stays as it is", () => {
  const book = readGradebook(Buffer.from("Name,Username,HW |8\n=SUM(1),-zoe,\n"));
  const upload = formatUpload(book, [{ row: book.students[0], mark: 5, outcome: "new" }]);
  expect(String(upload).replaceAll('"', "")).toContain("\n'=SUM(1),-zoe,5\n");
});

test("a cell may have a flood of delimiters or accents", () => {
  expectReading("Moodle", [";".repeat(60_000), "\u0301\u0316".repeat(100_000)], {});
});

test("a table is refused if its names could not be written again as they are", () => {
  const table = save(tables.Moodle(["cut"]));
  const broken = Buffer.concat([Buffer.from("\uFEFF"), table, Buffer.of(0xc3)]);
  for (const bytes of [broken, Buffer.from(String(table), "utf16le")])
    expect(() => readGradebook(bytes)).toThrow('save it as "CSV UTF-8"');
});
