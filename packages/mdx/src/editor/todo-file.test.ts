import { expect, test } from "vitest";
import { translatorNote } from "../translations/examples.ts";
import { keysByPriority } from "../translations/priority.ts";
import { readTranslations } from "../translations/read-translations.ts";
import { todoFile, translationsFile } from "../translations/todo.ts";
import { planTodoFile } from "./todo-file.ts";

const folderWith = (files) => ({
  nameOf: (path) => path,
  read: async (path) => (path in files ? Buffer.from(files[path]) : null),
});
const courseIn = (language, ...others) => ({
  language,
  opening: null,
  parts: [{ lessons: others.map((other) => ({ language: other })) }],
});
const plan = async (files, ...languages) =>
  (await planTodoFile(folderWith(files), courseIn(...languages))).value;
const written = async (files, ...languages) => JSON.parse((await plan(files, ...languages)).change.text);
const load = async (files) => (await readTranslations(folderWith(files), courseIn("fr"))).value;
const keysIn = (object) => Object.keys(object).filter((key) => !/^[@$]/.test(key));
const french = (fr) => JSON.stringify({ fr });

test("the file has the missing messages in their order, with their notes", async () => {
  const { fr } = await written({ [translationsFile]: french({ drill: { check: "Vérifier" } }) }, "fr-CA");
  expect(keysIn(fr)).toEqual(keysByPriority.filter((key) => key !== "drill.check"));
  expect(fr).toMatchObject({
    "question.check": "TODO: Check",
    "@scene.event": translatorNote("scene.event"),
  });
});

test("the languages of lessons count, and regions share the messages of their language", async () => {
  expect(keysIn(await written({}, "de-CH", "fr-CA", "fr", "pt-BR"))).toEqual(["fr", "pt-BR"]);
  expect(await plan({}, "de-CH", "es", "en-GB")).toEqual({ change: "remove", advice: [], warnings: [] });
});

test("a message has the plural forms of its language", async () => {
  const { fr, pl, ja } = await written({}, "fr", "pl", "ja");
  expect(fr["exam.points"]).toEqual({ one: "TODO: {count} point", other: "TODO: {count} points" });
  expect(ja["exam.points"]).toBe("TODO: {count} points");
  expect(keysIn(pl["scene.deedCrashed"])).toEqual(["one", "few", "many", "other"]);
  expect(keysIn(pl["scene.nodes"])).toEqual(["few", "many", "other"]);
  expect(fr["scene.nodes"]).toBe("TODO: {count} nodes");
});

test("in a renamed file, only messages without the marker count, even if they equal the English", async () => {
  const { text } = (await plan({}, "fr")).change;
  const begun = await load({ [translationsFile]: text.replace('"cell.code": "TODO: ', '"cell.code": "') });
  expect(begun.messages).toEqual({ fr: { cell: { code: "Code" } } });
  const lacks = `\`fr\` lacks ${(keysByPriority.length - 1).toLocaleString("en")} of`;
  expect(begun.warnings).toMatchObject([{ severity: "warning", message: expect.stringContaining(lacks) }]);
  expect((await load({ [translationsFile]: text.replaceAll("TODO: ", "") })).warnings).toEqual([]);
});

test("a translation that has kept a marker is not used, and gets a warning", async () => {
  const points = { one: "un point", other: "TODO: {count} points" };
  const { messages, warnings } = await load({
    [translationsFile]: french({ "drill.check": "TODO : Vérifier", "exam.points": points }),
  });
  expect(messages).toEqual({ fr: {} });
  expect(warnings[0].message).toContain("keeps 2 changed messages out of use");
});

test.each([
  ["a translation", french({ "question.check": "Vérifier" })],
  ["a correction of a moved translation", french({ "drill.check": "Contrôler" })],
  ["a translation after the marker", french({ "question.check": "TODO: Vérifier" })],
  ["a misspelled key", french({ "question.chek": "Vérifier" })],
  ["another language", '{ "it": { "drill.check": "Verifica" } }'],
  ["broken JSON", '{ "fr": { "question.check": "Vérifier" '],
  ["another encoding", Buffer.from(french({ "question.check": "Vérifier" }), "latin1")],
])("a file with %s is kept, and causes only a warning", async (_, todo) => {
  const files = { [todoFile]: todo, [translationsFile]: french({ "drill.check": "Vérifier" }) };
  expect((await plan(files, "fr")).change).toBe("keep");
  expect((await load(files)).warnings.at(-1)).toMatchObject({ file: todoFile, severity: "warning" });
});

test("once its translations are in use, the file is rewritten, and renaming it is not advised", async () => {
  const done = french({ "drill.check": "Vérifier" });
  const { change, advice } = await plan({ [todoFile]: done, [translationsFile]: done }, "fr");
  expect(change.text).not.toContain('"drill.check"');
  expect(advice.at(-1)).toContain("move their lines into translations.json");
});
