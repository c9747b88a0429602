import { expect, test } from "vitest";
import { readGlossary } from "./glossary.ts";

const read = (value: unknown) => readGlossary(JSON.stringify(value, null, 2), "glossary.json");

test("definitions are in alphabetical order", () => {
  const reading = read({
    "happens-before": { term: "happens before", definition: "A partial order of events." },
    bivalent: { term: "Bivalent", definition: "Both decisions are still possible.", source: "flp85" },
  });
  expect(reading).toEqual({
    ok: true,
    definitions: [
      { id: "bivalent", term: "Bivalent", definition: "Both decisions are still possible.", source: "flp85" },
      {
        id: "happens-before",
        term: "happens before",
        definition: "A partial order of events.",
        source: null,
      },
    ],
  });
});

test("a definition is a sentence", () => {
  const reading = read({ bivalent: { term: "bivalent", definition: "undecided" } });
  expect(reading.ok ? [] : reading.problems.map(({ message, hint }) => `${message} — ${hint}`)).toEqual([
    '`bivalent.definition` cannot be "undecided" — End the definition with a period.',
  ]);
});

test("`$schema` is for editors, and is not a term", () => {
  const json = JSON.stringify({ $schema: "glossary.schema.json", a: { term: "a", definition: "A." } });
  expect(readGlossary(json, "glossary.json")).toMatchObject({ definitions: [{ id: "a" }] });
});
