import { expect, test } from "vitest";
import { catalog, formsOf } from "./catalog.ts";
import { examples, translatorNote } from "./examples.ts";

const templates = new Map(
  catalog.flatMap(({ name, english }) =>
    Object.entries(english).map(([key, message]) => [`${name}.${key}`, formsOf(message)]),
  ),
);

function appearsIn(sentence: string, template: string): boolean {
  const pattern = template
    .replace(/[[\]]/g, "")
    .replace(/[\\^$.*+?()|]/g, "\\$&")
    .replace(/\{(?:count|number|total)\}/g, "[\\d,]+")
    .replace(/\{\w+\}/g, ".+");
  return new RegExp(`(?<!\\w)${pattern}(?!\\w)`).test(sentence);
}

/** Other messages fill these placeholders. In quotation marks, they do not affect the grammar. */
const nested =
  /(?<!“)\{(?:attack|counts|deed|faults|how|items|kinds|message|moves?|nodes|other|plays|values|wrong)\}/;

function looksLikeFragment(template: string): boolean {
  const words = template.replace(/\{\w+\}/g, "").match(/[a-z]+/gi) ?? [];
  const unclear = template.match(/\{(?!(?:count|number|total|title|file|pages?|letter)\})\w+\}/g) ?? [];
  return /^[a-z]/.test(template) || nested.test(template) || unclear.length >= words.length;
}

test("each example contains the current text of its messages", () => {
  const outdated = Object.entries(examples).flatMap(([sentence, keys]) =>
    keys.filter((key) => !templates.get(key).some((template) => appearsIn(sentence, template))),
  );
  expect(outdated, "Update their sentences in examples.ts").toEqual([]);
});

test("no message has two examples", () => {
  const keys = Object.values(examples).flat();
  expect(keys).toEqual([...new Set(keys)]);
});

test("each message that looks like a fragment has a note", () => {
  const fragments = [...templates.keys()].filter((key) => templates.get(key).some(looksLikeFragment));
  expect(fragments).toEqual(
    expect.arrayContaining(["scene.event", "scene.deedCrashed", "game.codeLost", "answer.dayWords"]),
  );
  expect(
    fragments.filter((key) => !translatorNote(key)),
    "Add them to examples.ts",
  ).toEqual([]);
});

test.each(["{nodes} failed.", "crash", "{count} crashed."])(
  "an example is outdated once its message is %j",
  (template) => {
    expect(appearsIn("A crashed.", template)).toBe(false);
  },
);

test("a note has the explanation and the example, and a plain label has none", () => {
  expect(translatorNote("scene.deedCrashed")).toBe("Example: A crashed.");
  expect(translatorNote("scene.afterNext")).toMatch(/^\{times\} is empty.* Example: Next ×2, then Crash A$/);
  expect(translatorNote("question.check")).toBeUndefined();
});
