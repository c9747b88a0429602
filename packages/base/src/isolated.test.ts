import { expect, test } from "vitest";
import { isolated, withIsolatesPerLine } from "./isolated.ts";
import { withPeriod } from "./with-period.ts";

/** Shows an isolate from right to left as «…|, and one from left to right as »…|. */
const shown = (text: string) =>
  text.replaceAll("\u2067", "«").replaceAll("\u2066", "»").replaceAll("\u2069", "|");

test.each(["GET /a: “b”, 2!", "Оплата: 2 раза", "支払い「済み」", ""])("“%s” stays as it is", (text) => {
  expect(isolated(text)).toBe(text);
});

test.each([
  ["Hebrew with a Latin word", "הקבלה שלך: receipt 17, תודה!", "«הקבלה שלך: receipt 17, תודה!|"],
  ["Arabic with a number", "الطلب 17 (مرتين)!", "«الطلب 17 (مرتين)!|"],
  ["Hebrew that begins with a Latin name", "Ann שילמה פעמיים!", "«Ann שילמה פעמיים!|"],
  ["English that begins with a Hebrew name", "דנה pays twice.", "»דנה pays twice.|"],
  ["a quotation", "Ann reads “תודה רבה לך!”.", "Ann reads “«תודה רבה לך!|”."],
  ["each string of a list", '["א", "ב"]', '["«א|", "«ב|"]'],
  ["an abbreviation", 'שילמה 5 ש"ח ועוד 2 ש"ח', '«שילמה 5 ש"ח ועוד 2 ש"ח|'],
  ["a value after its name", "POST /x: שלום, עולם!", "»POST /x|: «שלום, עולם!|"],
  ["each segment of a path", "GET /ספרים/17", "»GET /«ספרים|/17|"],
])("%s keeps its own direction, and is isolated only once", (_, text, expected) => {
  expect(shown(isolated(text))).toBe(expected);
  expect(isolated(isolated(text))).toBe(isolated(text));
});

test("a sentence that has its own end gets no second one", () => {
  for (const text of [isolated("תודה!"), "支払いました。"]) expect(withPeriod(text)).toBe(text);
});

test("an isolate continues on the next line", () => {
  const lines = withIsolatesPerLine(isolated("הקבלה שלך\nreceipt 17,\nתודה").split("\n"));
  expect(lines.map(shown)).toEqual(["«הקבלה שלך|", "«receipt 17,|", "«תודה|"]);
});
