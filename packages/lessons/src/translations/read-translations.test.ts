import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { jsonSchemaOf } from "../editor/json-schemas.ts";
import { catalog, translationFor } from "./catalog.ts";
import { readTranslations, translationsSchema } from "./read-translations.ts";
import { isRetired, retiredMessages } from "./retired.ts";

const read = (json, language, retired) =>
  readTranslations(
    { nameOf: (path) => path, read: async () => Buffer.from(json) },
    { language, opening: null, parts: [] },
    retired,
  );

const validatorOf = (schema) =>
  new Ajv({ keywords: ["markdownDescription"], strictTypes: false }).compile(schema);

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
    expect(validatorOf(jsonSchemaOf(translationsSchema()))(JSON.parse(json))).toBe(true),
  );
});

describe("retired messages", () => {
  const retired = ["drill.giveUp", "ticker"];
  const old = { drill: { giveUp: "Abandonner {variant}" }, ticker: { latest: "Nouveau" } };
  const readFrench = (fr) => read(JSON.stringify({ fr }), "fr", retired);

  test("are ignored without a warning, and the other messages apply", async () =>
    expect((await readFrench({ ...old, drill: { ...old.drill, check: "Vérifier" } })).value).toEqual({
      messages: { fr: { drill: { check: "Vérifier" } } },
      warnings: [],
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
    const language = jsonSchemaOf(translationsSchema(retired)).additionalProperties;
    const areas = language.properties;
    // Compiling the other areas would take seconds.
    const accepts = validatorOf({ ...language, properties: { drill: areas.drill } });
    expect(accepts(old)).toBe(true);
    expect(accepts({ drill: { giveUpp: "x" } })).toBe(false);
    expect(accepts({ tickers: {} })).toBe(false);
    const drill = catalog.find(({ name }) => name === "drill");
    expect(Object.keys(areas)).toEqual(catalog.map(({ name }) => name));
    expect(Object.keys(areas.drill.properties)).toEqual(Object.keys(drill.english));
  });
});
