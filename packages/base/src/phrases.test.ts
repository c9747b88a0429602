import { expect, test } from "vitest";
import { phrase, recordedText } from "./phrases.ts";

test.each([
  ["Sold out", "Ada gets the error “Sold out”."],
  ["No answer came.", "Ada gets the error “No answer came.”"],
])("a sentence that quotes %j has one period", (text, sentence) => {
  expect(recordedText(phrase("getsError", { actor: "Ada", body: `“${text}”` }))).toBe(sentence);
});
