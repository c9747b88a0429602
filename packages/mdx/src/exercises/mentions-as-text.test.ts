import { expect, test } from "vitest";
import { mentionsAsText } from "./mentions-as-text.ts";

const mentioned = {
  works: new Map([["flp85", { by: "Fischer, Lynch and Paterson", when: "1985" }]]),
  definitions: new Map([["committed", { term: "committed" }]]),
};

test("a question shows its citations, terms and claims, although it is not MDX", () => {
  const text = (markdown: string) => mentionsAsText(markdown, mentioned);
  expect(text('Shown <Cite id="flp85" />.')).toBe(
    "Shown [(Fischer, Lynch and Paterson 1985)](#reference-flp85).",
  );
  expect(text('<Cite inText id="flp85" at="section 3" /> show it.')).toBe(
    "[Fischer, Lynch and Paterson (1985, section 3)](#reference-flp85) show it.",
  );
  expect(text('It is **<Term id="committed" />**, or <Term id="committed">final</Term>.')).toBe(
    "It is **committed**, or final.",
  );
  expect(text('<Claim id="wars.visibility">After 45.5 ms they do.</Claim>')).toBe("After 45.5 ms they do.");
});
