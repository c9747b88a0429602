import { expect, test } from "vitest";
import { publishedSentences } from "./sentences.mjs";

test.each([
  'export const ring.advice = "Elect a leader first.";',
  'export const ring.styles = "\\n.ring { fill: red }";',
  'type ring.Captions = {\n    readonly won: "{node} leads";\n};',
])("a text in a type fails the gate: %s", (declaration) => {
  expect(publishedSentences(declaration)).toEqual([expect.stringMatching(/^ring\.\w+ has the text "/)]);
});

test("an area of the catalog fails the gate, even without its sentences", () => {
  const area = "const ring.messages: {\n    readonly english: {\n        readonly won: string;\n    };\n};";
  expect(publishedSentences(area)).toEqual([expect.stringContaining("ring.messages makes the keys")]);
});

test("the names of properties, tags and files pass", () => {
  const report = `export const ring.agreement = "agreement: no two nodes decide differently";
export type ring.Mark = "?" | "!" | "read committed" | "exam-seed.txt";`;
  expect(publishedSentences(report)).toEqual([]);
});
