import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fullName, ownersOf } from "./owners.ts";

/** After `|` comes the typed name of a receipt, or the first line of a text file. */
const owners = (files: readonly string[]) =>
  ownersOf(
    files.map((each) => {
      const [file, text = ""] = each.split("|");
      return file.endsWith(".txt")
        ? { file, typed: "", answered: [], heading: text }
        : { file, typed: text, answered: ["a/b"], heading: "" };
    }),
  );

/** Each distinct student once. */
const studentsIn = (files: readonly string[]) => [
  ...new Map(
    owners(files).map((owner) =>
      typeof owner === "string"
        ? ["", "unclear"]
        : [owner.key, fullName(owner) + (owner.label?.isLate ? " late" : "")],
    ),
  ).values(),
];

const attempt = "attempt_2026-12-01-09-30-00";

test.each([
  [
    "Moodle in an outer folder",
    [1, 2, 3].map((id) => `outer/A Student_${id}_assignsubmission_file/r.json`),
    ["A Student (1)", "A Student (2)", "A Student (3)"],
  ],
  [
    "Moodle without folders, and in older versions",
    ["Ada_5_assignsubmission_file_r.json", "Zoe\u0308_6_assignsubmission_file_/r.json"],
    ["Ada (5)", "Zoë (6)"],
  ],
  ["anonymous Moodle", ["Participant_503_assignsubmission_file/r.json|Ada"], ["Participant (503)"]],
  [
    "two files of one Canvas user",
    ["cstudent_1004_90004_r.json", "cstudent_1004_90005_r-1.json"],
    ["cstudent (1004)"],
  ],
  [
    "a typed name in Canvas",
    ["studenta_101_9001_r.json|Student A", "studentc_LATE_103_9003_r.json|Student A"],
    ["studenta (101)", "studentc (103) late"],
  ],
  [
    "namesakes and groups in Canvas",
    ["李伟_1_7_r.json", "李伟_2_8_r.json", "team_a3_3_9_1_2_r.json"],
    ["李伟 (1)", "李伟 (2)", "team_a3 (3)"],
  ],
  [
    "anonymous Canvas",
    ["anon_Xk3pQ_7_r.json|Ada", "LATE_anon_23456_8_r.json", "anon_abcde_9_1_r.json"],
    ["anon_Xk3pQ", "anon_23456 late", "anon_abcde"],
  ],
  ["students' zips, packed or not", ["ada_1_7_work.zip/r.json", "bo_2_8_work/r.json"], ["ada (1)", "bo (2)"]],
  [
    "Blackboard with its text files",
    [
      `HW_1_de_vries_${attempt}.txt|Name: Jo de Vries (de_vries)\r`,
      `HW_1_de_vries_${attempt}_r.json`,
      "HW_1_de_vries_attempt_2026-12-02-10-00-00_r.json",
    ],
    ["Jo de Vries (de_vries)"],
  ],
  [
    "Blackboard without them",
    [`Week 1_ada_${attempt}_r.json`, `hw_1_4711_${attempt}_r.json`, `hw_1_4712_${attempt}_r.json`],
    ["ada", "hw_1_4711", "hw_1_4712"],
  ],
  [
    "Brightspace",
    [
      "12-99 - Jo Smith-Li - Sep 29, 2026 417 PM - r.json",
      "12-99 - Jo Smith-Li - Oct 1, 2026 4:17 PM/r.json",
      "13-99 - Bo Li- 1 oktober 2026 1617 - r.json",
    ],
    ["Jo Smith-Li (12-99)", "Bo Li (13-99)"],
  ],
  ["a file without an id in a download", ["ada_1_7_r.json", "from mail/r.json|ada"], ["ada (1)", "unclear"]],
  [
    "plain folders in outer ones",
    ["a/cs_425_2026_fall/ada/r.json", "a/cs_425_2026_fall/bo.zip/r.json"],
    ["ada", "bo"],
  ],
  ["one student's folder", ["ada/receipt.json", "ada/receipt (1).json"], ["ada"]],
  ["namesakes in plain folders", ["1/r.json|Li", "2/r.json|Li"], ["Li", "Li"]],
  ["namesakes without folders", ["receipt.json|Li", "receipt (1).json|Li"], ["Li", "Li"]],
  [
    "namesakes in an outer folder",
    ["all/receipt.json|Li", "all/receipt (1).json|Li", "all/receipt (2).json|Bo"],
    ["Li", "Li", "Bo"],
  ],
  [
    "namesakes in a section",
    ["a/1/r.json|Li", "a/2/r.json|Li", "a/3/r.json|Bo", "b/4/r.json|Cy"],
    ["Li", "Li", "Bo", "Cy"],
  ],
  [
    "a stray receipt in an outer folder",
    ["all/ada_receipt.json", "all/bo/receipt.json", "all/receipt.json"],
    ["ada", "bo", "receipt"],
  ],
  ["sections", ["a/ada/r.json", "a/bo/r.json", "b/cy/r.json|Cy"], ["unclear", "Cy"]],
  ["numbers in students' folders", ["ada/hw_1_2_r.json", "bo/hw_1_2_r.json"], ["ada", "bo"]],
  ["dates in plain names", ["ada_2026_12_r.json|Ada", "bo_2026_12_r.json|Bo"], ["Ada", "Bo"]],
])("%s", (_, files, students) => {
  expect(studentsIn(files)).toEqual(students);
});

test("neither an outer folder nor the name that a student gives a file changes its owner", async () => {
  const platforms = [
    (id) => `li_${id}_77_`,
    (id) => `Li_${id}_assignsubmission_file/`,
    (id) => `Li_${id}_assignsubmission_file_`,
    (id) => `HW_${id}_${attempt}_`,
    (id) => `${id}-9 - Li - Dec 1, 2026 930 AM - `,
  ];
  const outers = [
    "",
    "a/b/",
    "cs_425_2026_fall/",
    "cs_425_2026_fall.zip/",
    "gradebook_CS_HW_2026-12-01-10-00-00/",
  ];
  const pieces = fc.constantFrom(
    "LATE_",
    "2_",
    "x.zip/",
    " - ",
    ...platforms.map((label) => label(2).replace("/", "_")),
  );
  await fc.assert(
    fc.property(
      fc.constantFrom(...platforms),
      fc.constantFrom(...outers),
      fc.array(pieces, { maxLength: 3 }),
      (label, outer, chosen) => {
        const files = [`${label(1)}${chosen.join("")}r.json`, `${label(2)}r.json`];
        expect(owners(files.map((file) => outer + file)).map(({ id }) => id.replace("-9", ""))).toEqual([
          "1",
          "2",
        ]);
      },
    ),
    { numRuns: deep(300, 2000) },
  );
});

test.each([
  [["sheet_3_70011_kim.json|Kim Ek", "sheet_3_70012_lou.json|Lou Ek", "sheet_3_70013_max.json|Max Li"]],
  [["hw_1_11_a.json|Kim Ek", "hw_1_12_a.json|Lou Ek", "hw_2_13_a.json|Max Li"]],
  [["hw_2026_11_work.zip/r.json|Kim Ek", "hw_2026_12_work.zip/r.json|Lou Ek", "blatt_1_13_a.json|Max Li"]],
])("a rule for naming files is not taken for Canvas's ids: %j", (files) => {
  expect(studentsIn(files)).toEqual(["Kim Ek", "Lou Ek", "Max Li"]);
});

test("Canvas's id still decides if a student hands in a friend's receipt too", () => {
  expect(studentsIn(["ekkim_1_90_a.json|Kim Ek", "ekkim_1_91_b.json|Max Li"])).toEqual(["ekkim (1)"]);
});
