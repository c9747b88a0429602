import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { translationsSchema } from "../editor/translations-schema.ts";
import { englishMessages, translationFor } from "./catalog.ts";
import { readTranslations } from "./read-translations.ts";
import { isRetired, retiredMessages } from "./retired.ts";

const read = (json, language, retired) =>
  readTranslations(
    {
      nameOf: (path) => path,
      read: async (path) => (path === "translations.json" ? Buffer.from(json) : null),
    },
    { language, opening: null, parts: [] },
    retired,
  );

const validatorOf = (schema) => new Ajv({ allErrors: true, strictTypes: false }).compile(schema);

describe("a complete added language of 1.2.0", () => {
  const file = new URL("../../test/translations/fixtures/1.2.0/translations.json", import.meta.url);
  const json = readFileSync(file, "utf8");
  const written = Object.entries(JSON.parse(json).ru).flatMap(([area, messages]) =>
    Object.entries(messages).map(([key, message]) => ({ area, key, message })),
  );

  test("loads, and each of its messages is used unless it is retired", async () => {
    const { problems, value } = await read(json, "ru");
    expect(problems).toBeUndefined();
    const { areas } = translationFor("ru", value.messages);
    const unused = written.filter(
      ({ area, key, message }) => JSON.stringify(areas[area]?.[key]) !== JSON.stringify(message),
    );
    expect(written).toHaveLength(1_226);
    expect(unused).toEqual(written.filter(({ area, key }) => isRetired(retiredMessages, area, key)));
  });

  test("has no error in an editor", { tags: "deep" }, () =>
    expect(validatorOf(translationsSchema())(JSON.parse(json))).toBe(true),
  );
});

describe("retired messages", () => {
  const retired = ["drill.giveUp", "ticker"];
  const old = { drill: { giveUp: "Abandonner {variant}" }, ticker: { latest: "Nouveau" } };
  const readFrench = (fr) => read(JSON.stringify({ fr }), "fr", retired);

  test("are ignored without a warning, and the other messages apply", async () =>
    expect((await readFrench({ ...old, drill: { ...old.drill, check: "Vérifier" } })).value).toEqual({
      messages: { fr: { drill: { check: "Vérifier" } } },
      warnings: [expect.objectContaining({ message: expect.stringContaining("`fr` lacks") })],
    }));

  test("are errors while they are not in the list", async () =>
    expect(
      (await read(JSON.stringify({ fr: { ...old, cell: { on: "x" } } }), "fr", [])).problems,
    ).toHaveLength(2));

  test.each([
    [{ drill: { ...old.drill, chek: "x" } }, "unknown key `fr.drill.chek`", /Did you mean `check`/],
    [{ ticker: old.ticker, dril: {} }, "unknown key `fr.dril`", /Did you mean `drill`/],
    [{ drill: { ...old.drill, giveUpp: "x" } }, "unknown key `fr.drill.giveUpp`", /^(?!.*giveUp)/],
    [{ ...old, question: old.drill }, "unknown key `fr.question.giveUp`", /./],
  ])("show that %j is our file, whose misspelled key is an error", async (fr, message, hint) =>
    expect((await readFrench(fr)).problems).toMatchObject([{ message, hint: expect.stringMatching(hint) }]),
  );

  test("are accepted by an editor, but not offered", () => {
    const { additionalProperties: language, definitions } = translationsSchema(retired);
    // Compiling the other messages would take seconds.
    const patterns = Object.entries(language.patternProperties).filter(([key]) => /drill|ticker/.test(key));
    const accepts = validatorOf({
      ...language,
      definitions,
      properties: {},
      patternProperties: Object.fromEntries(patterns),
    });
    expect(accepts(old)).toBe(true);
    expect(accepts({ "drill.giveUp": "x", "ticker.latest": "x" })).toBe(true);
    expect(accepts({ drill: { giveUpp: "x" } })).toBe(false);
    expect(accepts({ tickers: {} })).toBe(false);
    expect(Object.keys(language.properties)).toEqual([...englishMessages.keys()]);
    expect(language.patternProperties["^drill$"].properties).not.toHaveProperty("giveUp");
  });
});

test("full keys and areas may be mixed, and notes are ignored", async () => {
  const points = { other: "Punkte" };
  const de = {
    "@drill.check": "A note",
    "drill.check": "Los",
    drill: { right: "Ja" },
    "exam.points": points,
  };
  const { messages, warnings } = (await read(JSON.stringify({ de }), "de-CH")).value;
  expect(messages).toStrictEqual({ de: { drill: { check: "Los", right: "Ja" }, exam: { points } } });
  expect(warnings).toEqual([]);
});

test("one run reports all mistakes, each of them once", async () => {
  const json = `{ "fr": {
    "drill.check": "Vérifier",
    "drill.right": "Oui"
    "drill.practice": "Un "essai"",
    "drill.chek": "x",
    "drill.variant": "{numéro} {total}",
    "exam.points": { "un": "x", "other": "x" },
    "drill": { "check": "Contrôler" },
    "question.check": "",
    "question.right": "Oui",
  },
  "text.proof": "x", "text.lemma": "x",
  "it": {} }`;
  expect((await read(json, "fr")).problems.map(({ line, message }) => `${line} ${message}`)).toEqual([
    "3 this is not JSON: a comma is missing",
    expect.stringMatching(/^4 this is not JSON/),
    "5 unknown key `fr.drill.chek`",
    "6 `{numéro}` is not a placeholder of `drill.variant`",
    "6 `{total}` is not a placeholder of `drill.variant`",
    "7 `fr.exam.points` has the wrong form",
    "8 `drill.check` occurs twice",
    "9 `fr.question.check` cannot be empty",
    "10 this is not JSON: there is a comma after the last value",
    "12 `text.proof` is outside a language",
    "13 neither the course nor a lesson has the language `it`",
  ]);
});

test("a file with full keys and mistakes is ours only if most of its keys are", async () => {
  const de = { "question.check": "x", "widget.title": "x" };
  expect((await read(JSON.stringify({ de }), "de")).value.warnings).toMatchObject([
    { message: expect.stringContaining("is ignored") },
  ]);
  expect((await read(JSON.stringify({ de: { ...de, "drill.check": "x" } }), "de")).ok).toBe(false);
});

test.each([
  ["Weiter [mit {title}", "a `[` in `navigation.continue` has no partner"],
  ["[Weiter] mit {title}]", "a `]` in `navigation.continue` has no partner"],
  ["Weiter&nbsp;[mit {title}]", "`&nbsp;` in `navigation.continue` is HTML, but a message is plain text"],
  ["<b>Weiter</b>", "`</b>` in `navigation.continue` is HTML, but a message is plain text"],
])("%j is used, with a warning", async (text, message) =>
  expect((await read(JSON.stringify({ de: { "navigation.continue": text } }), "de")).value).toMatchObject({
    messages: { de: { navigation: { continue: text } } },
    warnings: [{ severity: "warning", message }],
  }),
);

test("the warning of forgotten markers has all their lines", async () => {
  const de = { "drill.check": "TODO: Los", "question.check": "TODO: Check", "drill.right": "TODO: Ja" };
  expect((await read(JSON.stringify({ de }, null, 2), "de")).value.warnings).toMatchObject([
    { message: "`TODO:` keeps 2 changed messages out of use, in lines 3 and 5" },
  ]);
});
