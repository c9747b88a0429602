import { describe, expect, test } from "vitest";
import { inOneLanguage } from "./one-language.ts";
import { languageMarkOf, translator } from "./translator.ts";

const area = {
  name: "a",
  english: { got: "Got {value}.", nodes: { one: "{count} node", other: "{count} nodes" } },
} as const;
const inLanguage = (lang: string, a: object) => translator(area, { lang, dir: "ltr", areas: { a } });

test.each([
  [["A", "B", "C"], "A, B and C", "A, B und C"],
  [{ or: ["A", "B"] }, "A or B", "A oder B"],
  [1234.5, "1234.5", "1234,5"],
  [{ grouped: 12345 }, "12,345", "12.345"],
  [{ timeMs: 0, format: { month: "long", timeZone: "UTC" } }, "January", "Januar"],
  ["{value} $& <b>", "{value} $& <b>", "{value} $& <b>"],
])("the value %j follows the language of its message", (value, english, german) => {
  expect(translator(area)("got", { value })).toBe(`Got ${english}.`);
  expect(inLanguage("de", {})("got", { value })).toBe(`Got ${english}.`);
  expect(inLanguage("de", { got: "{value}" })("got", { value })).toBe(german);
});

test("a count chooses its form by the rules of the language", () => {
  const t = inLanguage("ru", { nodes: { one: "{count} узел", few: "{count} узла", other: "{count} узлов" } });
  expect([21, 3, 5].map((count) => t("nodes", { count }))).toEqual(["21 узел", "3 узла", "5 узлов"]);
  expect(inLanguage("ru", {})("nodes", { count: 21 })).toBe("21 nodes");
});

describe("a sentence of several messages", () => {
  const got = "Bekam {value}.";
  const nodes = "{count} Knoten";
  const write = (t) => t("got", { value: ["A", t("nodes", { count: 2 })] });
  const english = "Got A and 2 nodes.";

  test("is translated if all of them are, and then needs no mark and no second call", () => {
    const t = inLanguage("de", { got, nodes });
    let calls = 0;
    const text = inOneLanguage(() => `${++calls} ${write(t)}`);
    expect(text).toBe("1 Bekam A und 2 Knoten.");
    expect(languageMarkOf(t, text)).toEqual({});
  });

  test.each([{ got }, { nodes }])("is wholly English, and marked so, with only %j", (messages) => {
    const t = translator(area, { lang: "he", dir: "rtl", areas: { a: messages } });
    expect(inOneLanguage(() => write(t))).toBe(english);
    expect(languageMarkOf(t, english)).toEqual({ lang: "en", dir: "ltr" });
    expect(languageMarkOf(t, "another text")).toEqual({ lang: "he", dir: "rtl" });
  });

  test("follows a sentence within it, also one of another area", () => {
    const translation = { lang: "de", dir: "ltr", areas: { a: { got, nodes } } };
    const other = translator({ ...area, name: "b" }, translation);
    const t = translator(area, translation);
    const inner = () => inOneLanguage(() => other("nodes", { count: 2 }));
    expect(inOneLanguage(() => t("got", { value: inner() }))).toBe("Got 2 nodes.");
  });

  test("stays translated if the missing message is only in a part that is left out", () => {
    const t = inLanguage("de", { got });
    const first = () => ["A", t("nodes", { count: 2 })][0];
    expect(inOneLanguage(() => t("got", { value: first() }))).toBe("Bekam A.");
  });

  test("keeps the replaced messages of an English course", () =>
    expect(inOneLanguage(() => write(inLanguage("en", { got: "Has {value}." })))).toBe("Has A and 2 nodes."));

  test("that throws leaves later ones alone", () => {
    const t = inLanguage("de", { got });
    const failsInEnglish = () => (write(t) === english ? JSON.parse("") : write(t));
    expect(() => inOneLanguage(failsInEnglish)).toThrow(SyntaxError);
    expect(t("got", { value: "A" })).toBe("Bekam A.");
  });
});
