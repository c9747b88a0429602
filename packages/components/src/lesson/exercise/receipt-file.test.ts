import { expect, test } from "vitest";
import { receiptFile } from "./receipt-file.ts";

const receipt = { format: "lightcone-receipt", version: 2, answer: "1;" };
const evening = new Date(2027, 0, 5, 23, 59); // in the time zone of this machine, as in a reader's browser

test("a downloaded receipt names the student, the course and the day", () => {
  const text = receiptFile(receipt, { student: "Zoë Ångström", course: "Lightcone" }, evening);
  expect(JSON.parse(text)).toEqual({
    ...receipt,
    student: "Zoë Ångström",
    course: "Lightcone",
    date: "2027-01-05",
  });
});

test("a receipt without a name has no such field", () => {
  expect(JSON.parse(receiptFile(receipt, { student: "" }, evening))).toEqual({
    ...receipt,
    date: "2027-01-05",
  });
});
