import { describe, expect, test } from "vitest";
import { brief, readable } from "../words/visible.ts";
import { english } from "../words/wording.ts";
import { fitsOn, fitted, sizes, widthOf, wrapped, write } from "./floor/marks.ts";

const ems = (text: string) => widthOf(text, "plain") / sizes.plain;

describe("widths", () => {
  // Chromium gives these widths to bold Noto fonts, or to their usual substitute.
  test.each([
    ["支払いを確認", 6],
    ["登录成功，请继续", 8],
    ["ＡＢＣ", 3],
    ["결제가완료", 4.6],
    ["ｶﾀｶﾅ", 2],
    ["оплата заказа подтверждена", 15.4],
    ["широкий мешок", 8.9],
    ["ЗАКАЗ ОПЛАЧЕН", 8.5],
    ["η πληρωμή επιβεβαιώθηκε", 13.9],
    ["הקבלה שלך תודה רבה", 9.7],
    ["الطلب مدفوع مرتين", 8.4],
  ])("“%s” gets about its real width", (text, real) => {
    expect(ems(text) / real).toBeGreaterThan(0.95);
    expect(ems(text) / real).toBeLessThan(1.17);
  });

  test("an emoji has one width, however many characters it consists of", () => {
    for (const emoji of ["🙂", "👩‍💻", "👍🏽", "🇩🇪", "❤️"]) expect(ems(emoji)).toBeCloseTo(1.25);
  });

  test("isolates and vowel points take no room", () => {
    expect(ems(readable("שָׁלוֹם", 20))).toBe(ems("שלום"));
  });
});

describe("text without spaces", () => {
  const text = "支払いを確認できません。「再試行」します";
  const room = (characters: number) => characters * sizes.plain + 1;

  test("fills its lines, and gains no space where it is shortened", () => {
    expect(wrapped(text, room(8), "plain", 2)).toEqual(["支払いを確認でき", "ません。「再試…"]);
    expect(fitsOn(2, text, room(8), "plain")).toBe(false);
    expect(fitsOn(3, text, room(8), "plain")).toBe(true);
  });

  test("keeps punctuation with its word", () => {
    expect(wrapped(text, room(11), "plain")).toEqual(["支払いを確認できませ", "ん。「再試行」します"]);
    expect(wrapped(text, room(13), "plain")).toEqual(["支払いを確認できません。", "「再試行」します"]);
  });

  test("is cut between whole characters", () => {
    expect(fitted("👩‍💻🇩🇪👍🏽🙂🙂", room(4), "plain")).toBe("👩‍💻🇩🇪…");
    expect(readable("👩‍💻🇩🇪👍🏽🙂🙂", 4)).toBe("👩‍💻🇩🇪👍🏽…");
  });
});

describe("text from right to left", () => {
  test("is isolated in a drawing, on each of its lines", () => {
    expect(write("תודה!", { x: 0, y: 0 }, "plain").children).toEqual(["\u2067תודה!\u2069"]);
    expect(wrapped("הקבלה שלך receipt 17!", 100, "plain")).toEqual([
      "\u2067הקבלה שלך\u2069",
      "\u2067receipt 17!\u2069",
    ]);
  });

  test("is isolated in our sentences", () => {
    expect(english("crashNode", { node: "שרת 1" })).toBe("Crash \u2067שרת 1\u2069");
  });

  test("stays isolated when it is shortened, but an author's open isolate is escaped", () => {
    expect(brief(readable("תודה רבה", 20), 5)).toBe("\u2067תוד…\u2069");
    expect(brief("a\u2067b", 20)).toBe("a\\u2067b");
  });
});
